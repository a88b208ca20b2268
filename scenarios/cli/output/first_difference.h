#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "reports/trace/event_log.h"

namespace assize::scenarios {

/// Returns the place of the first event that differs. It is the length of the shorter log if that
/// is the beginning of the other one. None if both are the same.
std::optional<std::size_t> first_different_event(const reports::EventLog& one,
                                                 const reports::EventLog& other);

/// Describes the first difference between two runs: the number and time of the event, and its text
/// in both. Returns nothing if the runs are equal.
std::optional<std::string> first_difference(const reports::EventLog& one,
                                            const reports::EventLog& other);

}  // namespace assize::scenarios
