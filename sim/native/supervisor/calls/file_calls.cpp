// The system calls that create, rename, delete and sync files. See mirrored_file.h.

#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/statfs.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <map>

#include "sim/containers.h"
#include "sim/disk/disk.h"
#include "sim/host.h"
#include "sim/native/supervisor/calls/mirrored_file.h"
#include "sim/native/supervisor/clock_page.h"
#include "sim/native/supervisor/disk_copy.h"

namespace assize::supervisor {

namespace {

using DiskPath = std::optional<std::string>;

template <class Value>
CallResult execute_if(const sim::Result<Value, sim::DiskError>& simulated) {
    return simulated ? kExecute : failure_of(simulated.error());
}

/// Converts an absolute path in the sandbox. Returns std::nullopt if it is not on the simulated
/// disk.
DiskPath on_disk(const Call& call, const std::filesystem::path& path) {
    const std::string& folder = call.guest.disk_folder;
    std::string text = (path / "").lexically_normal();
    if (folder.empty() || !text.starts_with(folder + "/")) return std::nullopt;
    if (text.size() > folder.size() + 1) text.pop_back();
    return text.substr(folder.size());
}

std::filesystem::path path_of_descriptor(const Call& call, int descriptor) {
    std::error_code ignored;
    const std::string link = descriptor == AT_FDCWD ? "cwd" : fmt::format("fd/{}", descriptor);
    return std::filesystem::read_symlink(call.memory.proc(link), ignored);
}

/// Converts the path in an argument. A relative path starts at the descriptor `folder`.
DiskPath path_in(const Call& call, std::size_t argument, int folder = AT_FDCWD) {
    if (call.guest.disk_folder.empty()) return std::nullopt;
    const std::filesystem::path path = call.memory.read_text(call[argument]);
    return on_disk(call, path.is_absolute() ? path : path_of_descriptor(call, folder) / path);
}

/// Converts the path of a call such as openat(), whose previous argument is the folder.
DiskPath path_at(const Call& call, std::size_t argument) {
    return path_in(call, argument, call.as_int(argument - 1));
}

std::string real_path(const Call& call, const std::string& path) {
    return call.memory.proc("root") + call.guest.disk_folder + path;
}

std::pair<dev_t, ino_t> inode_of(const Call& call, const std::string& path) {
    struct stat status{};
    stat(real_path(call, path).c_str(), &status);
    return {status.st_dev, status.st_ino};
}

bool is_folder(const Call& call, const std::string& path) {
    const auto status = call.fiber.host().disk().stat(path);
    return status && status->kind == sim::PathKind::kDirectory;
}

/// Returns true for the files of /proc and /sys, except those that only describe the process
/// itself.
bool reveals_machine(std::string_view path) {
    for (const char* own : {"exe", "maps", "fd", "cwd", "cmdline", "environ"}) {
        if (path.starts_with(std::string("/proc/self/") + own)) return false;
    }
    return path.starts_with("/proc/") || path.starts_with("/sys/");
}

/// Returns the name in Sandbox::texts that can replace a file of the machine, or an empty string.
std::string stand_in_for(std::string_view path) {
    if (path == "/proc/cpuinfo") return kDescriptionOfProcessors;
    if (path == "/proc/meminfo") return kDescriptionOfMemory;
    constexpr std::string_view kLists[] = {"/sys/devices/system/cpu/online",
                                           "/sys/devices/system/cpu/possible",
                                           "/sys/devices/system/cpu/present"};
    // Other files list the processors that share a cache, a core or a memory node.
    const bool is_of_part = path.starts_with("/sys/devices/system/") &&
                            (path.ends_with("_list") || path.ends_with("/cpulist"));
    return is_of_part || sim::contains(kLists, path) ? kListOfProcessors : "";
}

/// A relative path counts as a file of the machine.
void note_change(const Call& call, std::string_view path) {
    if (path.starts_with("/dev/") && !path.starts_with("/dev/shm/")) return;
    const bool is_mounted = path.starts_with(std::string(kMountFolder) + "/");
    FileReach& reach = call.guest.usage.changed_files;
    reach = std::max(reach, is_mounted ? FileReach::kMounts : FileReach::kMachine);
}

/// Wraps the handler of a call that changes the path in the argument `name`.
template <std::size_t name, auto handler>
CallResult changing(Call& call) {
    note_change(call, call.memory.read_text(call[name]));
    return handler(call);
}

/// `name` is the argument with the path. If it is 1, the path is relative to the first argument.
CallResult open_file(Call& call, std::size_t name, std::int64_t flags) {
    call.written = call.memory.read_text(call[name]);
    if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != O_RDONLY) note_change(call, call.written);
    // Without this table, Java cannot tell how much space a folder has.
    if (call.written == "/proc/mounts") return call.execute({{name, address_of_mount_table()}});
    if (const std::string text = stand_in_for(call.written);
        call.guest.sandbox.texts.contains(text)) {
        call.memory.write_bytes(kSpareMemory, fmt::format("{}/{}{}", kMountFolder, text, '\0'));
        return call.execute({{name, kSpareMemory}});
    }
    // Such a file appears to be empty. Even the length of a number in it can decide when a garbage
    // collection starts.
    if (reveals_machine(call.written)) return call.execute({{name, address_of_null_device()}});
    const DiskPath path = name == 0 ? path_in(call, 0) : path_at(call, 1);
    if (!path) return kExecute;
    sim::Disk& disk = call.fiber.host().disk();
    if ((flags & O_DIRECTORY) != 0) return execute_if(disk.list(call.fiber, *path));
    if (is_folder(call, *path)) return kExecute;
    const bool is_changed = !disk.exists(*path) || (flags & O_TRUNC) != 0;
    const auto mode = (flags & O_CREAT) == 0  ? sim::OpenMode::kExisting
                      : (flags & O_EXCL) == 0 ? sim::OpenMode::kCreateIfMissing
                                              : sim::OpenMode::kCreateNew;
    auto simulated = disk.open(call.fiber, *path, mode);
    if (!simulated) return failure_of(simulated.error());
    if ((flags & O_TRUNC) != 0) {
        if (const CallResult failed = execute_if(simulated->truncate(call.fiber, 0))) return failed;
    }
    const std::int64_t descriptor = call.execute();
    if (descriptor < 0) return descriptor;
    const OpenFile opened(call, descriptor);
    call.guest.files[{opened.status.st_dev, opened.status.st_ino}] =
        std::make_shared<sim::File>(std::move(*simulated));
    if (is_changed) opened.touch(call);
    return descriptor;
}

CallResult make_folder(Call& call, const DiskPath& path) {
    sim::Disk& disk = call.fiber.host().disk();
    // In these two cases the real call fails, but the simulated disk would not.
    if (!path || disk.exists(*path) ||
        !disk.exists(std::filesystem::path(*path).parent_path().string()))
        return kExecute;
    return execute_if(disk.create_directory(call.fiber, *path));
}

CallResult remove_entry(Call& call, const DiskPath& path, bool must_be_folder) {
    if (!path || is_folder(call, *path) != must_be_folder) return kExecute;
    const CallResult response = execute_if(call.fiber.host().disk().unlink(call.fiber, *path));
    if (response == kExecute) call.guest.files.erase(inode_of(call, *path));
    return response;
}

CallResult rename_entry(Call& call, const DiskPath& from, const DiskPath& to) {
    if (!from || !to) return from || to ? -EXDEV : kExecute;
    const CallResult response = execute_if(call.fiber.host().disk().rename(call.fiber, *from, *to));
    if (response == kExecute && from != to) call.guest.files.erase(inode_of(call, *to));
    return response;
}

CallResult truncate_file(Call& call) {
    const OpenFile file(call, call[0]);
    if (!file.simulated) return kExecute;
    if (const CallResult failed = execute_if(file.simulated->truncate(call.fiber, call[1])))
        return failed;
    const std::int64_t result = call.execute();
    file.touch(call);
    return result;
}

// The real files are never synced, because only the simulated disk decides what is durable.
CallResult sync_file(Call& call) {
    const OpenFile file(call, call[0]);
    if (file.simulated) return execute_if(file.simulated->sync(call.fiber)).value_or(0);
    const DiskPath path = on_disk(call, path_of_descriptor(call, call.as_int(0)));
    if (!path || !S_ISDIR(file.status.st_mode)) return 0;
    return execute_if(call.fiber.host().disk().sync_directory(call.fiber, *path)).value_or(0);
}

/// Departs: Writes to a mapped file reach the simulated disk only in this call. A power loss
/// therefore loses all later ones.
CallResult sync_mapping(Call& call) {
    std::ifstream maps(call.memory.proc("maps"));
    for (std::string line; std::getline(maps, line);) {
        const std::int64_t end = std::strtoll(&line[line.find('-') + 1], nullptr, 16);
        if (end <= call[0]) continue;
        const DiskPath path = on_disk(call, line.substr(std::min(line.find('/'), line.size())));
        const auto found = call.guest.files.find(inode_of(call, path.value_or("")));
        if (!path || found == call.guest.files.end()) break;
        const std::shared_ptr<sim::File> file = found->second;
        return execute_if(sync_from_real_file(call.fiber, real_path(call, *path), *file))
            .value_or(0);
    }
    return 0;
}

CallResult describe_file_system(Call& call) {
    if (!path_in(call, 0)) return kExecute;
    const sim::Disk& disk = call.fiber.host().disk();
    struct statfs response{};
    response.f_bsize = response.f_frsize = 4096;
    response.f_blocks = static_cast<fsblkcnt_t>(disk.capacity_bytes() / 4096);
    response.f_bfree = response.f_bavail = static_cast<fsblkcnt_t>(disk.free_bytes() / 4096);
    call.memory.write(call[1], response);
    return 0;
}

/// Sorts the entries that the call returns, because their order depends on the file system.
/// Departs: A folder that needs several calls is sorted only within each call.
CallResult list_folder(Call& call) {
    const std::int64_t size = call.execute();
    const std::string listed =
        call.memory.read_bytes(call[1], static_cast<std::size_t>(std::max(size, 0L)));
    std::map<std::string_view, std::string_view> by_name;
    for (std::string_view rest = listed; !rest.empty();) {
        std::uint16_t length = 0;
        std::memcpy(&length, &rest[offsetof(dirent64, d_reclen)], sizeof length);
        if (length == 0) break;
        by_name[&rest[offsetof(dirent64, d_name)]] = rest.substr(0, length);
        rest.remove_prefix(length);
    }
    std::string sorted;
    for (const auto& [name, entry] : by_name) sorted += entry;
    call.memory.write_bytes(call[1], sorted);
    return size;
}

CallResult reject_on_disk(Call& call, bool is_on_disk) {
    return is_on_disk ? reject_call(call) : kExecute;
}

CallResult sync_everything(Call& call) {
    return reject_on_disk(call, !call.guest.disk_folder.empty()).value_or(0);
}

}  // namespace

std::vector<CallRow> file_calls() {
    using C = Call&;
    return {
        {2, "open", [](C c) { return open_file(c, 0, c[1]); }},
        {257, "openat", [](C c) { return open_file(c, 1, c[2]); }},
        {85, "creat", [](C c) { return open_file(c, 0, O_CREAT | O_TRUNC); }},
        {83, "mkdir", changing<0, [](C c) { return make_folder(c, path_in(c, 0)); }>},
        {258, "mkdirat", changing<1, [](C c) { return make_folder(c, path_at(c, 1)); }>},
        {87, "unlink", changing<0, [](C c) { return remove_entry(c, path_in(c, 0), false); }>},
        {84, "rmdir", changing<0, [](C c) { return remove_entry(c, path_in(c, 0), true); }>},
        {263, "unlinkat",
         changing<1, [](C c) { return remove_entry(c, path_at(c, 1), c.as_int(2) != 0); }>},
        {82, "rename",
         changing<0, [](C c) { return rename_entry(c, path_in(c, 0), path_in(c, 1)); }>},
        {264, "renameat",
         changing<1, [](C c) { return rename_entry(c, path_at(c, 1), path_at(c, 3)); }>},
        {77, "ftruncate", truncate_file},
        {74, "fsync", sync_file},
        {75, "fdatasync", sync_file},
        {26, "msync", sync_mapping},
        {137, "statfs", describe_file_system},
        {217, "getdents64", list_folder},
        // The simulated disk has no counterpart of these calls.
        {76, "truncate", [](C c) { return reject_on_disk(c, path_in(c, 0).has_value()); }},
        {86, "link", [](C c) { return reject_on_disk(c, path_in(c, 1).has_value()); }},
        {88, "symlink", [](C c) { return reject_on_disk(c, path_in(c, 1).has_value()); }},
        {265, "linkat", [](C c) { return reject_on_disk(c, path_at(c, 3).has_value()); }},
        {266, "symlinkat", [](C c) { return reject_on_disk(c, path_at(c, 2).has_value()); }},
        {316, "renameat2",
         changing<1, [](C c) { return reject_on_disk(c, path_at(c, 1) || path_at(c, 3)); }>},
        {285, "fallocate", [](C c) { return reject_on_disk(c, !!OpenFile(c, c[0]).simulated); }},
        {162, "sync", sync_everything},
        {306, "syncfs", sync_everything},
    };
}

}  // namespace assize::supervisor
