#pragma once

#include "checkers/properties/property.h"

namespace assize::checkers {

/// Adds the violations of group.offsets-survive or group.commit-monotonic that members see, for
/// runs without facts of coordinators: they are told that a lower offset is committed after a
/// higher one, or begin at another offset than the last acknowledged one and those that may have
/// followed.
void add_offsets_seen_by_members(Findings& findings, const RunState& run);

}  // namespace assize::checkers
