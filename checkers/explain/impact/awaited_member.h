#pragma once

#include <string>

#include "checkers/explain/impact/cause_of_outage.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

/// Returns why a partition had no owner in its group during `span`. `owner` is its last owner, or
/// else its first one. `absence` is null if that member was running.
OutageCause why_member_is_awaited(const std::string& group, const std::string& owner, TimeSpan span,
                                  const RunTimes::Absence* absence, const OutageEvidence& evidence);

}  // namespace assize::checkers
