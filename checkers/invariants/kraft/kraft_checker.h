#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/invariants/violation.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks the elections, logs and snapshots of the nodes in the metadata quorum.
///
/// A voter whose disk lost synced data is called *forgetful*. The voter stays forgetful until it
/// has all committed records again and has passed every epoch in which it may have voted.
///
/// If a leader needed the vote of a forgetful voter to win, Kafka no longer guarantees that
/// committed metadata survives. The checker does not report violations after such an election.
/// Instead, metadata_lost() returns the election.
/// Source: Kafka's documentation, "Replacing KRaft Controller Disks".
class KraftChecker {
public:
    using Events =
        EventOfAll<model::KraftEvents,
                   EventOf<model::LogCreated, model::LogLoaded, model::BatchAppended,
                           model::LogTruncated, model::LogRestarted, model::LogStartMoved>>;

    explicit KraftChecker(Violations& violations) : violations_(violations) {}

    void on_event(const Events& event);
    /// Called when the disk of a node was replaced by an empty one.
    void wiped(std::int32_t node);
    /// Called when a node's disk has lost records or a vote that the disk had reported as synced.
    void lost_synced(std::int32_t node);

    /// Returns the election that lost committed metadata, or std::nullopt if no metadata was lost.
    const std::optional<FatalElection>& metadata_lost() const { return metadata_lost_; }

    bool is_voter(std::int32_t node) const { return voters_.contains(node); }
    /// Returns the leader of the highest epoch that has had a leader.
    std::optional<std::int32_t> latest_leader() const {
        return leaders_.empty() ? std::nullopt : std::optional(leaders_.rbegin()->second);
    }
    /// Returns true if the node is in a later epoch than every voter.
    bool is_ahead_of_voters(std::int32_t node) const {
        const auto epoch_of = [&](std::int32_t id) {
            const Node* known = sim::lookup(nodes_, id);
            return known ? known->epoch : 0;
        };
        return !voters_.empty() && std::ranges::all_of(voters_, [&](std::int32_t voter) {
            return epoch_of(voter) < epoch_of(node);
        });
    }
    /// Returns the end offset of the known committed records.
    std::int64_t committed_end() const { return committed_end_; }
    /// Returns the highest high watermark that any leader has reached, or std::nullopt if no leader
    /// has reported a high watermark yet.
    std::optional<std::int64_t> high_watermark() const { return high_watermark_max_; }

private:
    struct Entry {
        std::int64_t end;
        std::int32_t epoch;
        std::uint32_t crc;

        bool operator==(const Entry&) const = default;
    };
    using Log = std::map<std::int64_t, Entry>;  // By base offset.
    struct Node {
        bool is_voter = true;
        bool started = false;  // True if the node has ever started.
        /// True if `snapshots` is complete. False from the loading of the log until the node has
        /// started, because the node may have stopped between storing a snapshot and reporting it.
        bool are_snapshots_known = false;
        model::KraftRole role = model::KraftRole::kUnattached;
        std::int32_t epoch = 0;
        std::optional<std::int32_t> leader;
        std::optional<std::int32_t> voted;
        std::optional<model::KraftElectionStored> stored;
        bool writable = false;
        Log log;
        /// The records that the last truncation or restart of the log removed, and their end
        /// offset. A crash during the removal can restore these records. The LogChecker verifies
        /// that nothing else restores them.
        Log truncated;
        std::int64_t truncated_end = 0;
        std::int64_t log_start = 0;
        std::int64_t log_end = 0;
        std::optional<std::int64_t> high_watermark;  // Reset when the node restarts.
        std::set<std::int64_t> snapshots;
        /// The node's vote in each epoch, kept across restarts.
        std::map<std::int32_t, std::int32_t> votes;
        std::optional<model::KraftElectionWon> won;
        /// Set if the node has lost synced data and has not recovered yet. The value is the last
        /// epoch in which the node may have voted before the loss.
        std::optional<std::int32_t> forgetful_up_to;
    };

    // These functions handle events about the quorum.
    void on(const model::KraftStarted& event);
    void on(const model::KraftElectionStored& event);
    void on(const model::KraftStateChanged& event);
    void on(const model::KraftVoteDecided& event);
    void on(const model::KraftVoteCounted& event);
    void on(const model::KraftElectionWon& event);
    void on(const model::KraftReplicaProgressed& event);
    void on(const model::KraftHighWatermarkAdvanced& event);
    void on(const model::KraftSnapshotCreated& event);
    void on(const model::KraftSnapshotDeleted& event);
    void on(const model::KraftSnapshotLoaded& event);
    void on(const model::KraftLeadershipClaimed& event);
    void on(const model::KraftFailed& event);
    // These functions handle events about metadata logs.
    void on(const model::LogCreated& event);
    void on(const model::LogLoaded& event);
    void on(const model::BatchAppended& event);
    void on(const model::LogTruncated& event);
    void on(const model::LogRestarted& event);
    void on(const model::LogStartMoved& event);

    void check_one_leader(std::int32_t node, std::int32_t epoch,
                          const std::optional<std::int32_t>& leader);
    void check_transition(const model::KraftStateChanged& event);
    void check_epoch_raise(const model::KraftStateChanged& event);
    void check_leader_completeness(std::int32_t node);
    void check_majority_holds_committed(std::int32_t about);
    void check_snapshot_at_log_start(std::int32_t node);
    void check_committed(std::int32_t node, std::int64_t from, std::int64_t to);
    void learn_stored(const model::KraftStarted& event, Node& node);
    bool is_forgetful(std::int32_t node);
    void note_forgetful_majority(const model::KraftElectionWon& event);
    /// Returns true if the node has the committed records below `end`, or a snapshot of them.
    bool holds(const Node& node, std::int64_t end) const;
    std::size_t majority() const;
    void violate(Invariant invariant, std::int32_t node, const std::string& what);

    Violations& violations_;
    std::optional<std::int64_t> high_watermark_max_;
    std::map<std::int32_t, Node> nodes_;
    std::set<std::int32_t> voters_;
    std::map<std::int32_t, std::int32_t> leaders_;  // By epoch.
    std::int32_t epoch_max_ = 0;                    // The highest epoch of any node.
    /// The epoch and the high watermark of the latest leader.
    std::optional<std::pair<std::int32_t, std::int64_t>> leader_high_watermark_;
    Log committed_;
    std::int64_t committed_end_ = 0;
    /// The end offset that the leader of each epoch has committed.
    std::map<std::int32_t, std::int64_t> committed_by_;
    /// The voters that granted a vote or pre-vote, by (epoch, candidate, pre-vote).
    std::map<std::tuple<std::int32_t, std::int32_t, bool>, std::set<std::int32_t>> grants_;
    std::set<std::pair<std::int32_t, std::int32_t>> forgetful_grants_;  // Pairs of epoch and voter.
    /// The first election that was won only with the vote of a voter that had lost synced data.
    std::optional<FatalElection> risky_election_;
    std::optional<FatalElection> metadata_lost_;
};

}  // namespace assize::checkers
