#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The state of a replica at one point in time, derived from its broker's events.
struct ReplicaState {
    std::optional<std::int64_t> log_end = std::nullopt;
    std::optional<std::int64_t> high_watermark = std::nullopt;
    std::optional<std::int64_t> leader_epoch = std::nullopt;
    std::string role = {};  // "leader", "follower", or empty if unknown.
    std::string isr = {};   // The ISR, such as "{1,2}". Set only for a leader.

    bool operator==(const ReplicaState&) const = default;
};

/// A change of a replica's state. For example, "log end" changed from "42" to "41". `before` or
/// `after` is an empty string if that value is unknown.
struct StateChange {
    std::string what;
    std::string before;
    std::string after;
};

/// Tracks the state of one broker's replica of one partition, from the start of the event log.
class ReplicaHistory {
public:
    ReplicaHistory(const EventLog& log, std::string_view process, std::string_view partition);

    /// Returns the state after the event at `index`.
    /// Requires: `index` is not smaller than in the previous call.
    const ReplicaState& after(std::size_t index);

private:
    void take(std::size_t index);
    bool is_about_it(std::size_t index) const;

    const EventLog& log_;
    std::optional<EventLog::Name> process_;
    std::optional<EventLog::Name> partition_;
    std::size_t next_ = 0;
    ReplicaState state_;
};

/// Returns the changes that an event made to its process's replica of `partition`. The list is
/// empty if the replica did not change.
std::vector<StateChange> changes_of(const EventLog& log, std::size_t index,
                                    std::string_view partition);

}  // namespace assize::reports
