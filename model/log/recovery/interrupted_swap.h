#pragma once

#include <string>
#include <vector>

#include "model/log/disk_files.h"
#include "model/log/log_folder.h"
#include "sim/fiber.h"

namespace assize::model::log {

/// Finishes or undoes the replacement of segments by a cleaned one that a crash interrupted, and
/// returns the names of the files that are left in the folder.
///
/// A cleaned segment is first written to `.cleaned` files, which recovery deletes. It is complete
/// once all of them are renamed to `.swap`: then the segments that it replaces are deleted, and it
/// takes their place.
/// Source: LogLoader.load, LocalLog.replaceSegments; docs/kafka/rules.md#compaction.
DiskResult<std::vector<std::string>> settle_swaps(sim::Fiber& fiber, LogFolder& folder);

}  // namespace assize::model::log
