#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/invariants/violation.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks the elections, the logs and the snapshots of the nodes of the metadata quorum.
///
/// A voter whose disk lost synced data is *forgetful* until it has all committed records again, and
/// has passed the epochs in which it may have voted. After the election of a leader that needed the
/// vote of a forgetful voter, Kafka no longer guarantees that committed metadata survives.
/// Violations that follow from it are not reported, but metadata_lost() returns the election.
/// Source: Kafka's documentation, "Replacing KRaft Controller Disks".
class KraftChecker {
public:
    using Events =
        EventOfAll<model::KraftFacts,
                   EventOf<model::LogCreated, model::LogLoaded, model::BatchAppended,
                           model::LogTruncated, model::LogRestarted, model::LogStartMoved>>;

    explicit KraftChecker(Violations& violations) : violations_(violations) {}

    void on_event(const Events& event);
    /// Called when the disk of a node was replaced by an empty one.
    void wiped(std::int32_t node);
    /// Called when the disk of a node lost records or a vote that it had reported as synced.
    void lost_synced(std::int32_t node);

    /// Returns nothing while all committed metadata exists.
    const std::optional<FatalElection>& metadata_lost() const { return metadata_lost_; }

    bool is_voter(std::int32_t node) const { return voters_.contains(node); }
    /// Returns the end offset of the known committed records.
    std::int64_t committed_end() const { return committed_end_; }
    /// Returns the highest high watermark of any leader, or nothing if there was no leader yet.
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
        bool started = false;  // In any incarnation.
        /// False from loading its log until it has started: it may have stored a snapshot last.
        bool are_snapshots_known = false;
        model::KraftRole role = model::KraftRole::kUnattached;
        std::int32_t epoch = 0;
        std::optional<std::int32_t> leader;
        std::optional<std::int32_t> voted;
        std::optional<model::KraftElectionStored> stored;
        bool writable = false;
        Log log;
        /// The records of the last truncation, and their end. They return if a crash interrupts it;
        /// the LogChecker checks that they return only then.
        Log truncated;
        std::int64_t truncated_end = 0;
        std::int64_t log_start = 0;
        std::int64_t log_end = 0;
        std::optional<std::int64_t> high_watermark;  // In this incarnation.
        std::set<std::int64_t> snapshots;
        std::map<std::int32_t, std::int32_t> votes;  // By epoch, in all incarnations.
        std::optional<model::KraftElectionWon> won;
        std::optional<std::int32_t> forgetful_up_to;  // The last epoch in which it may have voted.
    };

    // Facts about the quorum.
    void on(const model::KraftStarted& fact);
    void on(const model::KraftElectionStored& fact);
    void on(const model::KraftStateChanged& fact);
    void on(const model::KraftVoteAnswered& fact);
    void on(const model::KraftVoteCounted& fact);
    void on(const model::KraftElectionWon& fact);
    void on(const model::KraftReplicaProgressed& fact);
    void on(const model::KraftHighWatermarkAdvanced& fact);
    void on(const model::KraftSnapshotCreated& fact);
    void on(const model::KraftSnapshotDeleted& fact);
    void on(const model::KraftSnapshotLoaded& fact);
    void on(const model::KraftLeadershipClaimed& fact);
    void on(const model::KraftFailed& fact);
    // Facts about metadata logs.
    void on(const model::LogCreated& fact);
    void on(const model::LogLoaded& fact);
    void on(const model::BatchAppended& fact);
    void on(const model::LogTruncated& fact);
    void on(const model::LogRestarted& fact);
    void on(const model::LogStartMoved& fact);

    void check_one_leader(std::int32_t node, std::int32_t epoch,
                          const std::optional<std::int32_t>& leader);
    void check_transition(const model::KraftStateChanged& fact);
    void check_epoch_raise(const model::KraftStateChanged& fact);
    void check_leader_completeness(std::int32_t node);
    void check_majority_holds_committed(std::int32_t about);
    void check_snapshot_at_log_start(std::int32_t node);
    void check_committed(std::int32_t node, std::int64_t from, std::int64_t to);
    void learn_stored(const model::KraftStarted& fact, Node& node);
    bool is_forgetful(std::int32_t node);
    void note_forgetful_majority(const model::KraftElectionWon& fact);
    /// Returns true if the node has the committed records below `end`, or a snapshot of them.
    bool holds(const Node& node, std::int64_t end) const;
    std::size_t majority() const;
    void violate(Invariant invariant, std::int32_t node, const std::string& what);

    Violations& violations_;
    std::optional<std::int64_t> high_watermark_max_;
    std::map<std::int32_t, Node> nodes_;
    std::set<std::int32_t> voters_;
    std::map<std::int32_t, std::int32_t> leaders_;  // By epoch.
    std::int32_t epoch_max_ = 0;                    // Highest epoch of any node.
    std::optional<std::pair<std::int32_t, std::int64_t>> leader_high_watermark_;  // With its epoch.
    Log committed_;
    std::int64_t committed_end_ = 0;
    std::map<std::int32_t, std::int64_t> committed_by_;  // End offsets by the epoch of the leader.
    /// The voters that granted a vote or pre-vote, by (epoch, candidate, pre-vote).
    std::map<std::tuple<std::int32_t, std::int32_t, bool>, std::set<std::int32_t>> grants_;
    std::set<std::pair<std::int32_t, std::int32_t>> forgetful_grants_;  // (epoch, voter)
    std::optional<FatalElection> risky_election_;  // The first that needed a forgetful voter.
    std::optional<FatalElection> metadata_lost_;
};

}  // namespace assize::checkers
