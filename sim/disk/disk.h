#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/disk/disk_state.h"
#include "sim/disk/error.h"
#include "sim/disk/fault.h"
#include "sim/disk/fault_guard.h"
#include "sim/disk/file.h"
#include "sim/disk/profile.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::sim {

class Host;

/// Behaviour of open() if the file is missing or exists.
enum class OpenMode : std::uint8_t {
    kExisting,         // Fails if it is missing.
    kCreateIfMissing,  // Creates an empty file if it is missing.
    kCreateNew,        // Fails if it exists.
};

enum class PathKind : std::uint8_t { kFile, kDirectory };

struct PathStatus {
    PathKind kind;
    std::int64_t size;  // 0 for a directory.
};

/// The disk of a host: a tree of directories and files with absolute paths, and a page cache.
///
/// Durability. After the death of a process, all its writes survive. After a power loss, synced
/// data survives; each unsynced 4 KiB page is kept, lost, or torn at 512-byte sectors; a file that
/// grew has any size up to the new one; an unsynced truncation may be undone; and of the changes to
/// directories a prefix survives. After a wipe, nothing survives.
///
/// Operations of processes take a fiber. They take virtual time for the work of the device;
/// otherwise they wait only because of a fault.
/// Each can fail with: kDead if the fiber's process has ended; kBadPath if a path is not absolute
/// and normal; kNotFound or kNotADirectory for the parents of a path; the error of a fault.
/// Requires: a fiber of a process on this host.
/// Source: POSIX, and Linux with ext4 where POSIX leaves a choice.
class Disk {
public:
    Disk(Host& host, DiskProfile profile) : parts_(host, std::move(profile)) {}

    // --- Operations of processes.

    /// Fails: kIsADirectory; kNotFound or kExists, depending on the mode.
    Result<File, DiskError> open(Fiber& fiber, std::string_view path, OpenMode mode);

    /// Creates a directory and its missing parents. Succeeds if it exists.
    Result<void, DiskError> create_directory(Fiber& fiber, std::string_view path);
    /// Moves a file or directory atomically. Replaces a file or an empty directory at `to`.
    /// Fails: kIsADirectory or kNotADirectory if only one is a directory; kNotEmpty; kBadPath if
    /// one is the root, or if `to` lies below `from`.
    Result<void, DiskError> rename(Fiber& fiber, std::string_view from, std::string_view to);
    /// Deletes a file or an empty directory. Fails: kNotEmpty; kBadPath for the root.
    Result<void, DiskError> unlink(Fiber& fiber, std::string_view path);
    /// Deletes a file or a directory with all its contents, the deepest first: so it stops halfway
    /// if the process is killed or an operation fails.
    Result<void, DiskError> unlink_all(Fiber& fiber, std::string_view path);
    /// Returns the names in a directory, sorted.
    Result<std::vector<std::string>, DiskError> list(Fiber& fiber, std::string_view path);
    /// Makes all changes in a directory so far durable (entries created, renamed or deleted), and
    /// all older changes of other directories.
    Result<void, DiskError> sync_directory(Fiber& fiber, std::string_view path);

    // --- Queries without a fiber. They take no time and leave no trace.

    bool exists(std::string_view path) const;
    Result<PathStatus, DiskError> stat(std::string_view path) const;
    /// Returns the content of the file.
    Result<std::vector<std::byte>, DiskError> peek(std::string_view path) const;
    /// Returns the paths of all entries below a directory, in order; none if it does not exist.
    std::vector<std::string> paths_below(std::string_view directory) const;
    std::int64_t capacity_bytes() const { return parts_.space.capacity_bytes(); }
    std::int64_t used_bytes() const { return parts_.space.used_bytes(); }
    std::int64_t free_bytes() const { return parts_.space.free_bytes(); }

    // --- Fault injection.

    /// Installs a fault until the guard is destroyed.
    /// Requires: suits(fault.effect, fault.operation).
    DiskFaultGuard install(DiskFault fault);
    /// Flips bits of one byte, in the cache and on the device. Fails: kIsADirectory, kBadOffset.
    Result<void, DiskError> corrupt(std::string_view path, std::int64_t offset, std::byte mask);

    // --- Called by Host.

    /// Requires: no process of the host is running.
    void lose_power();
    void wipe();

private:
    Result<DataFault, DiskError> admit(Fiber& fiber, DiskOperation operation,
                                       std::string_view path);
    Result<std::shared_ptr<CachedFile>, DiskError> file_at(std::string_view path) const;
    Result<std::shared_ptr<CachedFile>, DiskError> create_file(Fiber& fiber, std::string_view path);
    Result<void, DiskError> check_rename(std::string_view from, std::string_view to) const;
    Result<void, DiskError> check_unlink(std::string_view path) const;
    bool is_empty(std::string_view directory) const;
    void notify_files_below(std::string_view path);
    void report(CachedFile& file, const PowerLossEffect& toll);

    DiskState parts_;
};

}  // namespace assize::sim
