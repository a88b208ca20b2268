#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>

#include "reports/trace/event_log.h"
#include "scenarios/launch/live_run.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The first event in which two runs differ.
struct FirstDifference {
    std::size_t same;  // The number of events before the difference.
    /// The time and text of the event in each run. The text is "no event" if the run has ended.
    std::string one;
    std::string other;
};

/// Returns the first difference, or std::nullopt if all events are equal. For long runs, compares
/// the two trace files one frame at a time.
/// Fails: a trace file cannot be read.
sim::Result<std::optional<FirstDifference>, std::string> find_first_difference(
    const reports::EventLog& one, const reports::EventLog& other);

/// Describes the first difference between two runs: the number and time of the event, and its text
/// in both runs. Returns std::nullopt if the runs are equal.
std::optional<std::string> first_difference(const reports::EventLog& one,
                                            const reports::EventLog& other);

/// Compares the real nodes of a run with the nodes of an earlier run, whose folder is `earlier`.
/// Returns a line that names the first system call that differs, or an empty string if none does.
std::string difference_in_nodes(const std::filesystem::path& earlier, const LiveRun& run);

}  // namespace assize::scenarios
