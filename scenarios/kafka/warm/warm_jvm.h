#pragma once

// A warm JVM has already run a cluster and its clients, so their classes are loaded and their code
// is compiled. It is saved as an image in the cache, and each node and each Java client of a run is
// a copy of it. See docs/internals/decisions.md#warm-jvms.

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/supervisor/sandbox.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// Returns a copy of the warm JVM that runs in `folder`, for with_main_class(). The first call for
/// a release warms the JVM up, which takes a minute or two.
/// Fails: There is no Java compiler, the warm-up does not suit the release, or the kernel cannot
/// save or restore a process.
/// Requires: No simulation exists in this thread.
sim::Result<supervisor::Sandbox, std::string> warm_jvm(const Distribution& distribution,
                                                       const std::filesystem::path& folder,
                                                       const Progress& progress = {});

/// For the number of each visited CodePlace, the number of periods of 100 ms that had a visit.
using PeriodsWithVisits = std::map<std::size_t, std::int64_t>;
/// Returns the visits of the warm-up, which has steady traffic, and restarts, elections, rebalances
/// and reassignments from time to time. The result is empty for the original jars.
PeriodsWithVisits visits_in_warm_up(const supervisor::Sandbox& warm);

}  // namespace assize::scenarios::real
