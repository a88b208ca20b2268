#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/replication/isr_state.h"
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

/// The brokers that may be in an ISR, according to this broker's metadata.
class IsrEligibility {
public:
    virtual ~IsrEligibility() = default;
    /// Returns true if the broker is registered, unfenced and not shutting down. `broker_epoch`,
    /// that of its fetches, must be unset or the registered one.
    virtual bool may_be_in_isr(BrokerId broker, std::optional<BrokerEpoch> broker_epoch) const = 0;
    /// Returns the registered epoch of a broker, or nothing if it is fenced or not registered.
    virtual std::optional<BrokerEpoch> epoch_of(BrokerId broker) const = 0;
};

/// The offsets of a leader's log that the rules depend on.
struct LeaderLog {
    Offset end;
    Offset high_watermark;
};

/// The state of a partition's leader in one leader epoch, with the rules of replication. Partition
/// holds the log and waits.
/// Invariant: the high watermark that these rules return never decreases in this epoch.
/// Source: Kafka, Partition.scala; KIP-497, KIP-903, KIP-966.
class LeaderState {
public:
    struct Options {
        BrokerId self;
        LeaderEpoch epoch;
        Offset start;  // The log end offset at the start of this leader epoch.
        sim::WallInstant now;
        sim::Duration replica_lag_time_max;
    };
    LeaderState(const Options& options, const BrokerIds& replicas, IsrState isr);

    LeaderEpoch epoch() const { return epoch_; }
    Offset start() const { return start_; }
    const IsrState& isr() const { return isr_; }
    IsrState& isr() { return isr_; }
    const std::vector<RemoteReplica>& remotes() const { return remotes_; }

    /// Returns null if the broker has no replica, or is this one.
    RemoteReplica* find(BrokerId follower);
    const RemoteReplica* find(BrokerId follower) const;
    /// Called when the assignment changes within the epoch. Remaining replicas keep their state.
    void assign(const BrokerIds& replicas);

    /// The number of in-sync replicas that a write needs: `min.insync.replicas`, or the number of
    /// replicas if that is smaller.
    std::int32_t effective_min_isr(std::int32_t min_insync_replicas) const;

    /// Returns the new high watermark, or nothing if it does not advance.
    /// It does not advance while the committed ISR is smaller than effective_min_isr(). It waits
    /// for all members of the maximal ISR, and for replicas that are caught up and may join it.
    std::optional<Offset> next_high_watermark(const LeaderLog& log, sim::WallInstant now,
                                              std::int32_t min_insync_replicas,
                                              const IsrEligibility& eligibility) const;

    /// Returns true if this follower should be added to the ISR: no change is pending, it is
    /// eligible but not a member, and it has all committed records and all from before this epoch.
    bool may_join(const RemoteReplica& follower, const LeaderLog& log,
                  const IsrEligibility& eligibility) const;
    /// Returns the members of the ISR that lag for too long, or none if a change is pending.
    BrokerIds out_of_sync(const LeaderLog& log, sim::WallInstant now) const;

private:
    bool holds_back(const RemoteReplica& replica, Offset leader_end, sim::WallInstant now,
                    const IsrEligibility& eligibility) const;

    BrokerId self_;
    LeaderEpoch epoch_;
    Offset start_;
    sim::Duration replica_lag_time_max_;
    IsrState isr_;
    std::vector<RemoteReplica> remotes_;  // In the order of the assignment.
};

}  // namespace assize::model::replication
