#pragma once

#include <cstddef>
#include <string>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// Returns how the reassignment ended that the controller accepted with an operator_answered:
/// "complete at 4493.026 ms". The answer comes before the replicas are moved, and a reassignment to
/// a broker that is down never completes. Empty if the event is about something else.
std::string remark_on_reassignment(const EventLog& log, std::size_t answered);

}  // namespace assize::reports
