#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <set>

#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/supervisor/call_injector.h"
#include "sim/native/supervisor/clock_page.h"
#include "sim/native/supervisor/image.h"
#include "sim/native/supervisor/image_format.h"

namespace assize::supervisor {

namespace {

ImageText to_image_text(std::string_view text) {
    ImageText copy{};
    text.copy(copy.data(), copy.size() - 1);
    return copy;
}

/// An entry of /proc/PID/smaps.
struct Mapping {
    ImageRange range;
    bool has_own_pages = false;  // True if the process has changed a private mapping.

    /// Returns true if a copy finds the same bytes in the same file.
    bool is_in_lasting_file() const {
        const std::string_view file = range.file.data();
        return !has_own_pages && file.starts_with('/') && !file.starts_with(kMountFolder) &&
               !file.ends_with(" (deleted)");
    }
};

std::vector<Mapping> mappings_of(const Tracee& tracee) {
    std::vector<Mapping> all;
    std::ifstream lines(tracee.proc("smaps"));
    for (std::string line; std::getline(lines, line);) {
        unsigned long begin = 0, end = 0, offset = 0, kilobytes = 0;
        std::array<char, 5> rights{};
        int start_of_path = 0;
        if (std::sscanf(line.c_str(), "Anonymous: %lu", &kilobytes) == 1 ||
            std::sscanf(line.c_str(), "Swap: %lu", &kilobytes) == 1) {
            all.back().has_own_pages |= kilobytes > 0;
        } else if (std::sscanf(line.c_str(), "%lx-%lx %4s %lx %*s %*s %n", &begin, &end,
                               rights.data(), &offset, &start_of_path) == 4) {
            const int protection = (rights[0] == 'r' ? PROT_READ : 0) |
                                   (rights[1] == 'w' ? PROT_WRITE : 0) |
                                   (rights[2] == 'x' ? PROT_EXEC : 0);
            all.push_back(
                {{static_cast<std::int64_t>(begin), static_cast<std::int64_t>(end - begin),
                  protection, to_image_text(line.c_str() + start_of_path),
                  static_cast<std::int64_t>(offset)}});
        }
    }
    // The kernel's own mappings are [vdso], [vvar] and [vsyscall].
    std::erase_if(all, [](const Mapping& each) {
        return std::string_view(each.range.file.data()).starts_with("[v") ||
               each.range.begin < kEndOfClockPages;
    });
    return all;
}

class ImageWriter {
public:
    ImageWriter(os::OutputFile file, GuestProcess& process)
        : file_(std::move(file)), process_(process), first_(process.threads.front().tracee) {}

    sim::Result<void, std::string> write(ImageTrailer trailer);

private:
    sim::Result<void, std::string> add_thread(Thread& thread);
    void add_pages(ImageRange whole);
    void add_descriptors();
    void add_handlers();

    os::OutputFile file_;
    GuestProcess& process_;
    Tracee& first_;
    ImageIndex index_;
    std::int64_t bytes_written_ = 0;
};

sim::Result<void, std::string> ImageWriter::write(ImageTrailer trailer) {
    for (Thread& each : process_.threads) {
        if (each.tracee.id() != 0) TRY(add_thread(each));
    }
    for (const Mapping& each : mappings_of(first_)) {
        if (each.is_in_lasting_file()) index_.ranges.push_back(each.range);
        if (!each.is_in_lasting_file()) add_pages(each.range);
    }
    add_descriptors();
    add_handlers();
    trailer.program_break = CallInjector(first_).call(call_number::kBrk, {0});
    trailer.offset_of_index = bytes_written_;
    std::size_t lists = 0;
    index_.for_each_list([&](const auto& list) {
        trailer.sizes_of_lists.at(lists++) = list.size();
        file_.append({reinterpret_cast<const char*>(list.data()), list.size() * sizeof list[0]});
    });
    return file_.write({reinterpret_cast<const char*>(&trailer), sizeof trailer});
}

sim::Result<void, std::string> ImageWriter::add_thread(Thread& thread) {
    ThreadState state = thread.tracee.state();
    Registers& registers = state.registers;
    // The kernel sets this result before it executes a call.
    if (registers.orig_rax >= 0 && registers.rax == -ENOSYS) {
        registers.rax = registers.orig_rax;
        registers.rip -= 2;  // The length of the instruction `syscall`.
    }
    registers.orig_rax = -1;
    CallInjector injector(thread.tracee);
    if (injector.call(call_number::kPrctl, {PR_GET_TID_ADDRESS, injector.buffer()}) != 0)
        return sim::Failure(std::string("the kernel was built without CONFIG_CHECKPOINT_RESTORE"));
    // The last number is the id in the innermost namespace.
    const std::string ids =
        status_field(os::read_whole_file(thread.tracee.proc("status")).value_or(""), "NSpid");
    index_.threads.push_back({std::atoi(ids.c_str() + (ids.rfind('\t') + 1)),
                              thread.tracee.read<std::int64_t>(injector.buffer()), state,
                              to_image_text(thread.label.substr(thread.number.size()))});
    return {};
}

/// Leaves out long runs of zeros. A short run is cheaper than another mapping in every copy.
void ImageWriter::add_pages(ImageRange whole) {
    constexpr std::int64_t kBlock = 256 << 10;
    whole.file = {};
    whole.offset = 0;
    const std::size_t first = index_.ranges.size();
    index_.ranges.push_back(whole);
    for (std::int64_t at = 0; at < whole.bytes && (whole.protection & PROT_READ) != 0;
         at += kBlock) {
        const std::int64_t bytes = std::min(kBlock, whole.bytes - at);
        const std::string block =
            first_.read_bytes(whole.begin + at, static_cast<std::size_t>(bytes));
        static const std::string kZeros(kBlock, '\0');
        if (std::memcmp(block.data(), kZeros.data(), block.size()) == 0) continue;
        ImageRange& last = index_.ranges.back();
        if (index_.ranges.size() > first + 1 && last.begin + last.bytes == whole.begin + at) {
            last.bytes += bytes;
        } else {
            index_.ranges.push_back({whole.begin + at, bytes, whole.protection,
                                     to_image_text(kImageInSandbox), bytes_written_});
        }
        file_.append(block);
        bytes_written_ += bytes;
    }
    if (index_.ranges.size() == first + 2 && index_.ranges.back().bytes == whole.bytes)
        index_.ranges.erase(index_.ranges.end() - 2);
}

void ImageWriter::add_descriptors() {
    std::set<int> numbers;
    std::error_code ignored;
    for (const auto& each : std::filesystem::directory_iterator(first_.proc("fd"), ignored))
        numbers.insert(std::atoi(each.path().filename().c_str()));
    for (const int number : numbers) {
        if (number <= STDERR_FILENO) continue;  // A copy has those of its own sandbox.
        const std::string info =
            "\n" + os::read_whole_file(first_.proc(fmt::format("fdinfo/{}", number))).value_or("");
        const auto link =
            std::filesystem::read_symlink(first_.proc(fmt::format("fd/{}", number)), ignored);
        index_.descriptors.push_back({number,
                                      std::strtoll(status_field(info, "flags").c_str(), nullptr, 8),
                                      std::atoll(status_field(info, "pos").c_str()),
                                      to_image_text(link.is_absolute() ? link.c_str() : "")});
    }
}

void ImageWriter::add_handlers() {
    CallInjector injector(first_);
    for (int signal = 1; signal < NSIG; ++signal) {
        if (injector.call(call_number::kSigaction, {signal, 0, injector.buffer(), 8}) != 0)
            continue;
        const auto action = first_.read<SignalAction>(injector.buffer());
        if (action[0] != 0) index_.handlers.push_back({signal, action});
    }
}

}  // namespace

sim::Result<void, std::string> save_image(Guest& guest, const sim::Fiber& fiber,
                                          const std::filesystem::path& file) {
    // The first process belongs to the sandbox, and the second one is the program.
    if (std::ranges::count(guest.processes, false, &GuestProcess::has_ended) != 2 ||
        !std::next(guest.processes.begin())->runs_program ||
        std::next(guest.processes.begin())->has_ended)
        return sim::Failure(std::string("only a program with one process can be saved"));
    const sim::Duration uptime = read_clock(fiber, CLOCK_MONOTONIC, guest.uptime);
    return ImageWriter(TRY(os::OutputFile::create(file)), *std::next(guest.processes.begin()))
        .write({.offset_of_index = 0,
                .sizes_of_lists = {},
                .program_break = 0,
                .uptime_ns = uptime.nanoseconds(),
                .bytes_mapped = guest.bytes_mapped,
                .bytes_of_stacks = guest.bytes_of_stacks});
}

}  // namespace assize::supervisor
