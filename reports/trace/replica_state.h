#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The state of a replica at a moment, by the facts of its broker.
struct ReplicaState {
    std::optional<std::int64_t> log_end = std::nullopt;
    std::optional<std::int64_t> high_watermark = std::nullopt;
    std::optional<std::int64_t> leader_epoch = std::nullopt;
    std::string role = {};  // "leader" or "follower"; empty if unknown.
    std::string isr = {};   // "{1,2}", of a leader.

    bool operator==(const ReplicaState&) const = default;
};

/// A change by an event: "log end", "42", "41". A value is empty if it was unknown.
struct StateChange {
    std::string what;
    std::string before;
    std::string after;
};

/// Follows one broker's replica of one partition from the beginning of the log.
class ReplicaHistory {
public:
    ReplicaHistory(const EventLog& log, std::string_view process, std::string_view partition);

    /// Returns the state after the event at `index`. Requires: indices do not decrease.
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

/// Returns the changes by an event at the replica of its process; empty if it changed nothing
/// there.
std::vector<StateChange> changes_of(const EventLog& log, std::size_t index,
                                    std::string_view partition);

}  // namespace assize::reports
