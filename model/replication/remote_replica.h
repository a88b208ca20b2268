#pragma once

#include <optional>

#include "model/types.h"
#include "sim/time.h"

namespace assize::model::replication {

/// The part of a follower's fetch that updates its state at the leader. `leader_end` is the log end
/// offset of the leader at the time of the read.
struct FollowerFetch {
    Offset fetch_offset;
    Offset log_start;
    Offset leader_end;
    sim::WallInstant at;  // The leader's wall clock.
    std::optional<BrokerEpoch> broker_epoch;
};

/// The leader's state of one follower, learnt from the follower's fetches in this leader epoch. A
/// follower that fetches from offset n has all records below n.
/// Source: Kafka, Replica.scala. Departs: unknown offsets are unset, not -1.
class RemoteReplica {
public:
    /// `caught_up` is the last time at which the follower was caught up: now for members of a new
    /// leader's ISR.
    RemoteReplica(BrokerId id, std::optional<sim::WallInstant> caught_up)
        : id_(id), last_caught_up_(caught_up) {}

    BrokerId id() const { return id_; }
    std::optional<Offset> end_offset() const { return end_offset_; }
    std::optional<Offset> log_start() const { return log_start_; }
    std::optional<sim::WallInstant> last_caught_up() const { return last_caught_up_; }
    /// Returns the broker epoch of the last fetch, if it had one.
    std::optional<BrokerEpoch> broker_epoch() const { return broker_epoch_; }
    bool has_fetched() const { return last_fetch_.has_value(); }

    void on_fetch(const FollowerFetch& fetch);
    /// Has the effect of a fetch that repeats the last one. Requires: that was from the log end.
    void on_idle_fetch(sim::WallInstant at);

    /// Returns true if it has all records, or had them at most `max_lag` ago. As in Kafka this uses
    /// the wall clock: if the clock is set back, the follower counts as caught up for that much
    /// longer.
    bool is_caught_up(Offset leader_end, sim::WallInstant now, sim::Duration max_lag) const;

private:
    BrokerId id_;
    std::optional<Offset> end_offset_;
    std::optional<Offset> log_start_;
    std::optional<Offset> leader_end_at_last_fetch_;
    std::optional<sim::WallInstant> last_fetch_;
    std::optional<sim::WallInstant> last_caught_up_;
    std::optional<BrokerEpoch> broker_epoch_;
};

}  // namespace assize::model::replication
