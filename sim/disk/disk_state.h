#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "sim/disk/cached_file.h"
#include "sim/disk/device.h"
#include "sim/disk/directories.h"
#include "sim/disk/fault_set.h"
#include "sim/disk/profile.h"
#include "sim/disk/space.h"
#include "sim/host.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/result.h"

namespace assize::sim {

/// The state of a disk that Disk and its open Files share.
struct DiskState {
    DiskState(Host& host, DiskProfile profile);
    DiskState(const DiskState&) = delete;
    DiskState& operator=(const DiskState&) = delete;

    /// Admits an operation of a process. Returns the fault that distorts it, if any. May wait.
    /// Fails: kDead; the error of a fault.
    Result<DataFault, DiskError> admit(Fiber& fiber, DiskOperation operation,
                                       const std::string& path) {
        if (!fiber.incarnation().alive()) return Failure(DiskError::kDead);
        if (faults.empty()) [[likely]]
            return DataFault();
        return faults.let_through(fiber, operation, path);
    }

    /// Flips bits of one byte on the device. Requires: it is in the file.
    void corrupt(CachedFile& file, std::int64_t offset, std::byte mask);
    /// Flips a random bit in a range of a file.
    void rot_bit(CachedFile& file, std::int64_t offset, std::size_t bytes);
    /// Writes bytes to a wrong place. Fails: like CachedFile::write.
    Result<void, DiskError> misdirect(CachedFile& file, std::int64_t offset,
                                      std::span<const std::byte> bytes, const std::string& onto);

    Host& host;
    const DiskProfile profile;
    Space space;
    Random random_of_power_loss;
    Device device;
    DiskFaultSet faults;
    Directories directories;

private:
    DiskState(Host& host, DiskProfile profile, const Random& random);
    std::shared_ptr<CachedFile> other_file(const CachedFile& file, const std::string& pattern);
};

}  // namespace assize::sim
