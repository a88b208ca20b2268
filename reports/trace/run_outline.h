#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace assize::reports {

/// The facts about a whole run that its reports need if they have only some of its events. It is
/// collected while the events pass (reports/outline), and its size does not grow with their number.
struct RunOutline {
    /// The values of one line of a plot, one for each `step_ns` from the start of the run.
    using Line = std::vector<std::int64_t>;
    static constexpr std::int64_t kNoValue = -1;

    std::uint64_t events = 0;  // In the trace.
    std::int64_t last_ns = 0;  // The time of the last one.
    /// The ids of faults, phases, and changes of processes, leaders, ISRs, groups and transactions.
    std::set<std::uint64_t> key_events = {};
    /// The kinds that are so frequent that `key_events` has only their first and last events.
    std::set<std::string, std::less<>> cut_kinds = {};
    /// The numbers of invoked and of acknowledged sends, by the id of a fault or phase that began.
    std::map<std::uint64_t, std::pair<std::int64_t, std::int64_t>> sends = {};
    /// The last messages that were sent and never received.
    std::set<std::uint64_t> lost_messages = {};

    std::int64_t step_ns = 1;
    /// By plot and name of the line. "sends" and "reads" have the records of each step; "latency"
    /// and "end_to_end" its worst time in ns; "lag", "groups" and "stable" the most records that
    /// were seen waiting in it.
    std::map<std::string, std::map<std::string, Line>> plots = {};

    bool operator==(const RunOutline&) const = default;
};

}  // namespace assize::reports
