#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/controller/kraft/voter_set.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::kraft {

/// State of one replica, as known by the leader; also for the leader itself.
struct ReplicaProgress {
    ReplicaKey key;                            // As last received.
    std::optional<Offset> end = std::nullopt;  // It has all records below on disk.
    std::optional<sim::MonotonicInstant> last_fetch = std::nullopt;
    std::optional<sim::MonotonicInstant> last_caught_up = std::nullopt;
    std::optional<sim::MonotonicInstant> last_notified = std::nullopt;  // In this epoch.
    Offset leader_end_at_last_fetch = Offset(0);
};

/// Progress of the replicas of the metadata log, as the leader knows it from their fetches. It
/// determines the high watermark and whether a majority is still connected.
/// Invariant: high_watermark() never falls, and is above epoch_start() once it is known.
/// Source: LeaderState; docs/internals/rules.md#quorum-replication.
class LeaderProgress {
public:
    struct Options {
        ReplicaKey self;
        VoterSet voters;
        Offset epoch_start;  // Offset of the leader-change record.
        sim::MonotonicInstant now;
        sim::Duration check_quorum_timeout;
        sim::Duration observer_session = sim::Duration::seconds(300);
        std::optional<PlantedBug> bug = std::nullopt;
    };
    explicit LeaderProgress(const Options& options);

    Offset epoch_start() const { return epoch_start_; }
    /// Returns none until a majority has a record of this epoch.
    std::optional<Offset> high_watermark() const { return high_watermark_; }

    /// Sets the end of the leader's own log. Returns true if the high watermark advanced.
    bool update_local_end(Offset end);
    /// Called when a replica fetched from `end`, so it has all earlier records. Returns true if the
    /// high watermark advanced.
    bool update_replica_end(const ReplicaKey& replica, Offset end, sim::MonotonicInstant now);
    /// Returns none if the replica has not fetched.
    std::optional<Offset> end_of(BrokerId replica) const;
    /// Records a fetch of a replica, even if it failed, for the check of the quorum.
    void note_fetch(BrokerId replica, sim::MonotonicInstant now);

    /// Returns when the leader resigns unless enough voters fetch. Never for a single voter.
    sim::MonotonicInstant check_quorum_deadline() const { return check_quorum_deadline_; }
    /// Returns when to send BeginQuorumEpoch to a voter: now, if it has neither received it nor
    /// fetched for `interval`.
    sim::MonotonicInstant next_begin_quorum_epoch(BrokerId voter, sim::Duration interval) const;
    void sent_begin_quorum_epoch(BrokerId voter, sim::MonotonicInstant now);
    /// Returns the other voters, the one with the longest log first.
    std::vector<ReplicaKey> successors() const;

    const std::map<BrokerId, ReplicaProgress>& voters() const { return voters_; }
    /// Returns the observers that fetched recently.
    std::vector<ReplicaProgress> observers(sim::MonotonicInstant now) const;

private:
    bool maybe_advance_high_watermark();
    std::optional<Offset> end_of_majority() const;

    BrokerId self_;
    VoterSet voter_set_;
    Offset epoch_start_;
    sim::Duration check_quorum_timeout_;
    sim::Duration observer_session_;
    std::optional<PlantedBug> bug_;
    sim::MonotonicInstant check_quorum_deadline_;
    std::map<BrokerId, ReplicaProgress> voters_;
    std::map<BrokerId, ReplicaProgress> observers_;
    std::set<BrokerId> fetched_since_check_;  // Other voters, since the deadline was set.
    std::optional<Offset> high_watermark_;
};

}  // namespace assize::model::kraft
