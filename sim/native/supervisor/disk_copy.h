#pragma once

// A supervised program uses real files, and the simulated disk of its host has a copy of them.
// These functions make the two equal when one of them has changed without the program.

#include <filesystem>
#include <string>

#include "sim/disk/error.h"
#include "sim/disk/file.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::supervisor {

/// Copies the content of a real folder to the root of the host's empty disk, and makes it durable.
/// Fails: The simulated disk fails.
sim::Result<void, sim::DiskError> copy_to_disk(sim::Fiber& fiber,
                                               const std::filesystem::path& folder);

/// Replaces the content of a real folder with the files on the host's disk, as after a power
/// loss. All files get the host's current time as their time of modification.
/// Fails: A real file cannot be written.
sim::Result<void, std::string> copy_from_disk(sim::Fiber& fiber,
                                              const std::filesystem::path& folder);

/// Writes the pages in which a real file differs to its simulated copy, and then syncs the copy.
/// Requires: Both have the same size.
sim::Result<void, sim::DiskError> sync_from_real_file(sim::Fiber& fiber,
                                                      const std::filesystem::path& real,
                                                      sim::File& simulated);

}  // namespace assize::supervisor
