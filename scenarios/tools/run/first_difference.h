#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "reports/trace/event_log.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The first event in which two runs differ.
struct FirstDifference {
    std::size_t same;  // The number of events before it.
    std::string one;   // Its time and text in each run; "no event" if that has ended.
    std::string other;
};

/// Returns none if all events are the same. If a run is long, the two trace files are compared, a
/// frame at a time. Fails: one of these files cannot be read.
sim::Result<std::optional<FirstDifference>, std::string> find_first_difference(
    const reports::EventLog& one, const reports::EventLog& other);

/// Describes the first difference between two runs: the number and time of the event, and its text
/// in both. Returns nothing if the runs are equal.
std::optional<std::string> first_difference(const reports::EventLog& one,
                                            const reports::EventLog& other);

}  // namespace assize::scenarios
