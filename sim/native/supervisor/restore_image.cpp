#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/socket.h>

#include <cstring>
#include <fstream>
#include <map>
#include <span>

#include "sim/native/supervisor/call_injector.h"
#include "sim/native/supervisor/image.h"
#include "sim/native/supervisor/image_format.h"

namespace assize::supervisor {

namespace {

using namespace call_number;
using Restored = sim::Result<void, std::string>;

sim::Result<ImageTrailer, std::string> read_index(const std::filesystem::path& path,
                                                  ImageIndex& index) {
    std::ifstream file(path, std::ios::binary);
    ImageTrailer trailer{};
    file.seekg(-std::streamoff{sizeof trailer}, std::ios::end);
    file.read(reinterpret_cast<char*>(&trailer), sizeof trailer);
    if (trailer.magic != ImageTrailer::kMagic) file.setstate(std::ios::failbit);
    file.seekg(trailer.offset_of_index);
    std::size_t lists = 0;
    index.for_each_list([&](auto& list) {
        for (std::uint64_t left = trailer.sizes_of_lists.at(lists++); left > 0 && file; --left)
            file.read(reinterpret_cast<char*>(&list.emplace_back()), sizeof list[0]);
    });
    if (file && !index.threads.empty()) return trailer;
    return sim::Failure(std::string("it is damaged"));
}

Restored check_step(std::int64_t result, std::string_view step) {
    if (result >= 0) return {};
    return sim::Failure(
        fmt::format("{} failed: {}", step, std::strerror(static_cast<int>(-result))));
}

/// The new process has only its program, the loader and a stack, which the image replaces.
Restored restore_memory(CallInjector& process, const std::vector<ImageRange>& ranges) {
    std::map<std::string_view, std::int64_t> files{{"", -1}};
    for (const ImageRange& each : ranges) {
        const auto [file, is_new] = files.try_emplace(each.file.data());
        if (is_new) {
            file->second = process.call(kOpen, {process.buffer(file->first), O_RDONLY});
            TRY(check_step(file->second, fmt::format("opening {}", file->first)));
        }
        const int flags =
            MAP_PRIVATE | MAP_FIXED | MAP_NORESERVE | (file->first.empty() ? MAP_ANONYMOUS : 0);
        TRY(check_step(process.call(kMmap, {each.begin, each.bytes, each.protection, flags,
                                            file->second, each.offset}),
                       "mmap"));
    }
    for (const auto& [name, descriptor] : files) process.call(kClose, {descriptor});
    return {};
}

/// Requires: The descriptors are sorted, so that a new one never takes the place of another.
Restored restore_descriptors(CallInjector& process, const Tracee& memory,
                             const std::vector<ImageDescriptor>& descriptors) {
    for (const ImageDescriptor& each : descriptors) {
        std::int64_t opened = -1;
        if (each.file[0] != '\0')
            opened = process.call(kOpen, {process.buffer(each.file.data()), each.flags});
        if (opened < 0) {
            TRY(check_step(process.call(kSocketpair, {AF_UNIX, SOCK_STREAM, 0, process.buffer()}),
                           "socketpair"));
            const auto ends = memory.read<std::array<int, 2>>(process.buffer());
            process.call(kClose, {ends[1]});
            opened = ends[0];
        } else if (each.position != 0) {
            process.call(kLseek, {opened, each.position, SEEK_SET});
        }
        if (opened == each.number) continue;
        TRY(check_step(process.call(kDup2, {opened, each.number}), "dup2"));
        process.call(kClose, {opened});
        if ((each.flags & O_CLOEXEC) != 0) process.call(kFcntl, {each.number, F_SETFD, FD_CLOEXEC});
    }
    return {};
}

/// The thread gets its old id, because the C library remembers it.
sim::Result<pid_t, std::string> create_thread(CallInjector& process, const ImageThread& thread) {
    // The kernel's `struct clone_args`, followed by the id.
    struct Arguments {
        std::int64_t flags, pidfd, child_tid, parent_tid, exit_signal, stack, stack_size, tls,
            set_tid, set_tid_size, id;
    } arguments{};
    arguments.flags = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD |
                      CLONE_SYSVSEM | CLONE_CHILD_CLEARTID;
    arguments.child_tid = thread.id_address;
    constexpr std::int64_t kSize = offsetof(Arguments, id);
    arguments.set_tid = process.buffer() + kSize;
    arguments.set_tid_size = 1;
    arguments.id = thread.id;
    TRY(check_step(process.call(kClone3, {process.buffer_with(arguments), kSize}), "clone3"));
    return process.child();
}

Restored restore(Guest& guest, Tracee& first, std::vector<RestoredThread>& threads) {
    ImageIndex index;
    const ImageTrailer trailer = TRY(read_index(guest.sandbox.image, index));
    guest.uptime = sim::Duration::nanoseconds(trailer.uptime_ns);
    guest.bytes_mapped = trailer.bytes_mapped;
    guest.bytes_of_stacks = trailer.bytes_of_stacks;
    CallInjector process(first);
    if (process.call(kBrk, {trailer.program_break}) != trailer.program_break)
        return sim::Failure(std::string("it belongs to another program"));
    TRY(restore_memory(process, index.ranges));
    TRY(restore_descriptors(process, first, index.descriptors));
    for (const ImageSignalHandler& each : index.handlers)
        process.call(kSigaction, {each.signal, process.buffer_with(each.action), 0, 8});
    const ImageThread& main = index.threads.front();
    threads.push_back({first.id(), main.name.data()});
    for (const ImageThread& each : std::span(index.threads).subspan(1)) {
        threads.push_back({TRY(create_thread(process, each)), each.name.data()});
        Tracee(threads.back().id).set_state(each.state);
    }
    process.call(kSetTidAddress, {main.id_address});
    first.set_state(main.state);
    process.registers = main.state.registers;
    return {};
}

}  // namespace

bool is_whole_image(const std::filesystem::path& file) {
    ImageIndex index;
    return read_index(file, index).has_value();
}

sim::Result<std::vector<RestoredThread>, std::string> restore_image(Guest& guest, Tracee& first) {
    std::vector<RestoredThread> threads;
    const Restored restored = restore(guest, first, threads);
    if (restored) return threads;
    // Nobody else knows the new threads, and the process cannot end before they are reaped.
    if (threads.size() > 1) kill(first.id(), SIGKILL);
    for (std::size_t i = 1; i < threads.size(); ++i) Tracee(threads[i].id).reap();
    return sim::Failure(fmt::format("cannot restore the image {}: {}", guest.sandbox.image.string(),
                                    restored.error()));
}

}  // namespace assize::supervisor
