#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "sim/disk/cached_file.h"
#include "sim/disk/error.h"
#include "sim/disk/fault_set.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/result.h"

namespace assize::sim {

struct DiskState;

/// An open file of one process incarnation. An unlinked file stays readable and writable through
/// its handles, which are closed when the process ends.
///
/// Writes go to the page cache: without a fault they take no time. Reads of uncached pages and
/// syncs use the device, which handles one request at a time.
/// Units: offsets and sizes are bytes; a file has at most kFileBytesMax.
/// Each call can fail with: kClosed; kDead if the incarnation has ended; the error of a fault.
/// Requires: destroyed before the simulation. Source: POSIX, and Linux where POSIX leaves a choice.
class File {
public:
    File(DiskState& disk, std::shared_ptr<CachedFile> file, Incarnation incarnation);
    File(File&& other) noexcept = default;
    File& operator=(File&& other) noexcept;
    ~File() { close(); }

    /// Returns the path of the file, or its last path if it was unlinked. Requires: not closed.
    const std::string& path() const { return file_->path(); }
    Result<std::int64_t, DiskError> size() const;

    /// Appends all bytes or none. Fails: kNoSpace, kTooLarge.
    Result<void, DiskError> append(Fiber& fiber, std::span<const std::byte> bytes);
    /// Writes all bytes or none; fills the gap between the end and `offset` with a hole.
    /// Fails: kBadOffset if negative, kNoSpace, kTooLarge.
    Result<void, DiskError> pwrite(Fiber& fiber, std::int64_t offset,
                                   std::span<const std::byte> bytes);
    /// Returns the number of bytes read: fewer than requested only at the end of the file.
    /// Fails: kBadOffset if negative.
    Result<std::size_t, DiskError> pread(Fiber& fiber, std::int64_t offset,
                                         std::span<std::byte> into);
    /// Like pread(), for code outside of the simulation: takes no time, leaves no trace, and
    /// ignores faults. Returns 0 if the file is closed.
    std::size_t peek(std::int64_t offset, std::span<std::byte> into) const {
        return file_ ? file_->read(offset, into) : 0;
    }
    /// Shortens the file, or extends it by a hole. Fails: kBadOffset if negative, kTooLarge.
    Result<void, DiskError> truncate(Fiber& fiber, std::int64_t size);

    /// Makes the bytes and the size durable that are dirty when it begins, but not the name: see
    /// Disk::sync_directory(). Waits for an earlier sync of the same file. The writeback completes
    /// even if the process is killed meanwhile.
    Result<void, DiskError> sync(Fiber& fiber);

    void close();

private:
    Result<DataFault, DiskError> admit(Fiber& fiber, DiskOperation operation) const;
    Result<void, DiskError> write(std::int64_t offset, std::span<const std::byte> bytes,
                                  const DataFault& distortion);
    Result<void, DiskError> fetch(Fiber& fiber, std::int64_t offset, std::size_t bytes);
    Result<void, DiskError> wait_until(Fiber& fiber, Instant instant) const;
    Result<void, DiskError> write_back(Fiber& fiber, SyncOutcome fate);

    DiskState* disk_;
    std::shared_ptr<CachedFile> file_;  // Null if closed.
    Incarnation incarnation_;
};

}  // namespace assize::sim
