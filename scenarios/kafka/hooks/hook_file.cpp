#include "scenarios/kafka/hooks/hook_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

#include "sim/native/os/owned_descriptor.h"

namespace assize::scenarios::real {

/// The content of the file. Hooks.java has the same offsets. Each text ends with a zero.
struct HookFile::Layout {
    static constexpr std::size_t kTraps = 64, kPlaces = 1U << 14U, kProbes = 1U << 19U;

    struct Trap {
        std::int32_t visits_left;
        std::int32_t held_at;  // The number of the place plus 1, or 0.
        std::array<char, 64> process;
        std::array<char, 184> thread;
        std::array<char, 768> targets;  // A space follows each name. Empty if the trap is free.
    };
    static_assert(sizeof(Trap) == 1024);

    std::array<Trap, kTraps> traps;
    std::array<std::uint64_t, kPlaces> traps_at_place;  // One bit for each trap.
    std::array<bool, kPlaces> is_visited;
    std::array<bool, kProbes> is_executed;
};

sim::Result<std::unique_ptr<HookFile>, std::string> HookFile::create(std::filesystem::path file) {
    std::error_code ignored;
    std::filesystem::create_directories(file.parent_path(), ignored);
    const os::OwnedDescriptor opened(
        open(file.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0666));
    // A write to a hole of a mapped file would end with SIGBUS if the disk is full.
    if (opened.get() >= 0) errno = posix_fallocate(opened.get(), 0, sizeof(Layout));
    void* mapped = errno != 0 ? MAP_FAILED
                              : mmap(nullptr, sizeof(Layout), PROT_READ | PROT_WRITE, MAP_SHARED,
                                     opened.get(), 0);
    if (mapped == MAP_FAILED) {
        return sim::Failure(fmt::format("cannot make {}: {}", file.string(),
                                        std::generic_category().message(errno)));
    }
    return std::unique_ptr<HookFile>(new HookFile(std::move(file), static_cast<Layout*>(mapped)));
}

HookFile::~HookFile() {
    munmap(mapped_, sizeof(Layout));
    unlink(file_.c_str());
}

sim::Result<std::size_t, std::string> HookFile::set_trap(const std::vector<std::size_t>& places,
                                                         const std::vector<std::string>& processes,
                                                         std::int32_t visit) {
    const std::string targets = fmt::format("{} ", fmt::join(processes, " "));
    // The traps are used in turn, because a thread notices only later that its trap was removed.
    for (std::size_t tried = 0; tried < Layout::kTraps; ++tried) {
        const std::size_t number = next_trap_++ % Layout::kTraps;
        Layout::Trap& trap = mapped_->traps[number];
        if (trap.targets[0] != 0) continue;
        if (targets.size() >= trap.targets.size())
            return sim::Failure(std::string("the target has too many processes"));
        targets.copy(trap.targets.data(), targets.size());
        trap.visits_left = visit;
        for (const std::size_t place : places)
            mapped_->traps_at_place.at(place) |= std::uint64_t{1} << number;
        return number;
    }
    return sim::Failure(fmt::format("{} other stalls are waiting or active", Layout::kTraps));
}

std::optional<HookFile::Catch> HookFile::catch_of(std::size_t number) const {
    const Layout::Trap& trap = mapped_->traps[number];
    if (trap.held_at == 0) return std::nullopt;
    return Catch{trap.process.data(), trap.thread.data(),
                 static_cast<std::size_t>(trap.held_at - 1)};
}

std::int32_t HookFile::visits_left(std::size_t trap) const {
    return mapped_->traps[trap].visits_left;
}

void HookFile::remove_trap(std::size_t trap) {
    for (std::uint64_t& traps : mapped_->traps_at_place) traps &= ~(std::uint64_t{1} << trap);
    mapped_->traps[trap] = {};
}

std::vector<std::size_t> HookFile::take_visited() {
    std::vector<std::size_t> visited;
    for (std::size_t place = 0; place < Layout::kPlaces; ++place) {
        if (std::exchange(mapped_->is_visited[place], false)) visited.push_back(place);
    }
    return visited;
}

std::string HookFile::probes() const {
    std::string text;
    for (const bool is_executed : mapped_->is_executed) text += is_executed ? '1' : '0';
    text.resize(text.rfind('1') + 1);
    return text;
}

}  // namespace assize::scenarios::real
