#pragma once

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <filesystem>
#include <string>

#include "sim/native/os/owned_descriptor.h"
#include "sim/result.h"

namespace assize::os {

/// Creates a folder, and locks it until the descriptor is closed or the process ends.
/// Fails: Another process holds the lock. Other errors are ignored here, because the first write to
/// the folder reports them.
inline sim::Result<OwnedDescriptor, std::string> lock_folder(const std::filesystem::path& folder) {
    std::error_code ignored;
    std::filesystem::create_directories(folder, ignored);
    OwnedDescriptor lock(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (::flock(lock.get(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return lock;
    return sim::Failure(folder.string() +
                        " is in use by another assize: wait for its end, or choose another --out");
}

}  // namespace assize::os
