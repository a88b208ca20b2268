#pragma once

// Each operation below Guest::disk_folder is first applied to the simulated disk, which may delay
// it or make it fail. If it succeeds there, the kernel executes it on the real file.

#include <sys/stat.h>

#include <memory>

#include "sim/disk/error.h"
#include "sim/disk/file.h"
#include "sim/native/supervisor/calls/call.h"

namespace assize::supervisor {

/// Returns the negated errno that stands for the error.
std::int64_t failure_of(sim::DiskError error);

/// One of the thread's descriptors.
struct OpenFile {
    OpenFile(const Call& call, std::int64_t descriptor);

    /// Sets the file's time of modification, which the kernel has taken from the real clock.
    void touch(const Call& call) const;

    os::OwnedDescriptor copy;
    struct stat status{};
    std::shared_ptr<sim::File> simulated;  // Null unless this is a file in Guest::disk_folder.
};

}  // namespace assize::supervisor
