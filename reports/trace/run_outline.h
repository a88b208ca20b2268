#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace assize::reports {

/// Summary information about a whole run. Reports need it when they load only some of the run's
/// events. The outline is collected during the run (reports/outline), and its size does not grow
/// with the number of events.
struct RunOutline {
    /// The values of one line of a plot. Value i belongs to the i-th time step of the run, and each
    /// time step is `step_ns` long.
    using Line = std::vector<std::int64_t>;
    static constexpr std::int64_t kNoValue = -1;

    std::uint64_t events = 0;  // The number of events in the trace.
    std::int64_t last_ns = 0;  // The time of the last event.
    /// The ids of the most important events: faults, phases, and changes of processes, leaders,
    /// ISRs, groups and transactions.
    std::set<std::uint64_t> key_events = {};
    /// The event kinds that were too frequent to keep in full. `key_events` has only the earliest
    /// and the latest events of these kinds.
    std::set<std::string, std::less<>> cut_kinds = {};
    /// The numbers of invoked and acknowledged sends when each fault or phase started. The key is
    /// the id of the start event.
    std::map<std::uint64_t, std::pair<std::int64_t, std::int64_t>> sends = {};
    /// The ids of the most recent messages that were sent but never received.
    std::set<std::uint64_t> lost_messages = {};

    std::int64_t step_ns = 1;
    /// The plot lines, keyed by plot name and then by line name. A line has one value per time
    /// step:
    ///   "sends", "reads"           the number of records
    ///   "latency", "end_to_end"    the worst latency, in nanoseconds
    ///   "lag", "groups", "stable"  the largest backlog of records
    std::map<std::string, std::map<std::string, Line>> plots = {};

    bool operator==(const RunOutline&) const = default;
};

}  // namespace assize::reports
