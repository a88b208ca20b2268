#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "scenarios/launch/load_plan.h"
#include "scenarios/search/batch/results/hunt_result.h"

namespace assize::scenarios {

/// Reads the result of one shard. Looks for the plans in the shard's folder first, because the
/// folder may have been copied from another machine.
sim::Result<HuntResult, LoadError> read_part(const std::filesystem::path& path);

/// Copies the plan of a failure into the merged corpus. Returns an error message if copying fails.
std::optional<std::string> take_plan(FailureKind& kind, const std::filesystem::path& corpus);

}  // namespace assize::scenarios
