#pragma once

#include <cstddef>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// Returns the places of the events that a timeline of the run shows, in order.
std::vector<std::size_t> slice_of(const EventLog& log, const checkers::Verdict& verdict);

}  // namespace assize::reports
