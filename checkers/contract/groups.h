#pragma once

#include <optional>
#include <string_view>

#include "checkers/contract/guarantee.h"
#include "checkers/core/run_config.h"

namespace assize::checkers {

/// Returns the guarantee for the records that a group or pipeline processes; none if the property
/// is not about them. A group has it if each of its members has: that follows from when they
/// commit. Source: `processing_follows_commits` and `one_output_per_input`; KIP-447.
std::optional<Guarantee> guarantee_for_group(Property property, const RunConfig& setup,
                                             std::string_view group);

}  // namespace assize::checkers
