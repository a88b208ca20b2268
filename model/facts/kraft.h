#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/enum_names.h"

namespace assize::model {

// Facts about the quorum of the metadata log. Subjects: "leader_epoch" of "__cluster_metadata-0",
// and its "records" for facts with offsets. The log itself emits its appends and truncations, like
// any other partition.

/// Role of a quorum node in an epoch. An observer is unattached or a follower.
enum class KraftRole : std::uint8_t {
    kUnattached,
    kProspective,
    kCandidate,
    kLeader,
    kFollower,
    kResigned,
};
ENUM_NAMES(KraftRole);

/// Reason why a node's role, epoch, vote or leader changed.
enum class KraftReason : std::uint8_t {
    kStarted,            // Read from disk.
    kEpochLearned,       // Another node has a greater epoch.
    kLeaderLearned,      // Another node named the leader.
    kVoted,              // It granted a vote.
    kElectionTimedOut,   // No leader is known.
    kFetchTimedOut,      // The leader does not respond to fetches.
    kElectionLost,       // A majority rejected it or did not answer in time.
    kPreVoteWon,         // A majority would vote for it.
    kElectionWon,        // A majority voted for it.
    kQuorumUnreachable,  // A leader without fetches from a majority.
    kResignAskedFor,     // Requested by the state machine.
    kShutDown,           // Clean shutdown of the node.
    kResignationEnded,   // The resigned state ended, for another election.
};
ENUM_NAMES(KraftReason);

struct KraftStarted {
    static constexpr std::string_view kName = "kraft_started";
    static constexpr std::string_view kMeaning =
        "a node of the metadata quorum started and read its disk";
    std::int32_t node;
    std::string directory_id;
    std::vector<std::int32_t> voters;
    std::int64_t log_start;
    std::int64_t log_end;
    std::int32_t log_end_epoch;
    std::vector<std::int64_t> snapshot_ends;
    std::int32_t stored_epoch;
    std::optional<std::int32_t> stored_leader = std::nullopt;
    std::optional<std::int32_t> stored_vote = std::nullopt;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftStarted::node, "the node");
        field("directory_id", &KraftStarted::directory_id,
              "id of the directory that holds its log");
        field("voters", &KraftStarted::voters, "ids of the voters");
        field("log_start", &KraftStarted::log_start, "first offset of its log");
        field("log_end", &KraftStarted::log_end, "offset after its last record");
        field("log_end_epoch", &KraftStarted::log_end_epoch,
              "epoch of its last record, or of the last snapshot");
        field("snapshot_ends", &KraftStarted::snapshot_ends, "ends of its snapshots");
        field("stored_epoch", &KraftStarted::stored_epoch, "epoch in its quorum-state file");
        field("stored_leader", &KraftStarted::stored_leader,
              "leader in its quorum-state file, if any");
        field("stored_vote", &KraftStarted::stored_vote, "vote in its quorum-state file, if any");
    }
};

struct KraftElectionStored {
    static constexpr std::string_view kName = "kraft_election_stored";
    static constexpr std::string_view kMeaning = "a node stored its epoch, vote and leader durably";
    std::int32_t node;
    std::int32_t epoch;
    std::optional<std::int32_t> leader;
    std::optional<std::int32_t> voted;
    std::string voted_directory;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftElectionStored::node, "the node");
        field("epoch", &KraftElectionStored::epoch, "its epoch from now on");
        field("leader", &KraftElectionStored::leader, "leader of that epoch, if known");
        field("voted", &KraftElectionStored::voted, "node that it voted for in that epoch, if any");
        field("voted_directory", &KraftElectionStored::voted_directory,
              "directory id of that node; empty if unknown");
    }
};

struct KraftStateChanged {
    static constexpr std::string_view kName = "kraft_state_changed";
    static constexpr std::string_view kMeaning =
        "a node of the metadata quorum changed its role, epoch, vote or leader";
    std::int32_t node;
    KraftRole from;
    std::int32_t from_epoch;
    KraftRole to;
    std::int32_t epoch;
    std::optional<std::int32_t> leader;
    std::optional<std::int32_t> voted;
    KraftReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftStateChanged::node, "the node");
        field("from", &KraftStateChanged::from, "old role");
        field("from_epoch", &KraftStateChanged::from_epoch, "old epoch");
        field("to", &KraftStateChanged::to, "new role");
        field("epoch", &KraftStateChanged::epoch, "new epoch");
        field("leader", &KraftStateChanged::leader, "leader of that epoch, if known");
        field("voted", &KraftStateChanged::voted, "node that it voted for in that epoch, if any");
        field("reason", &KraftStateChanged::reason, "reason for the change");
    }
};

struct KraftVoteAnswered {
    static constexpr std::string_view kName = "kraft_vote_answered";
    static constexpr std::string_view kMeaning = "a node granted or rejected a vote or pre-vote";
    std::int32_t node;
    std::int32_t candidate;
    bool pre_vote;
    bool granted;
    std::int32_t error;
    std::int32_t epoch;
    std::int32_t own_epoch;
    std::int32_t candidate_last_epoch;
    std::int64_t candidate_log_end;
    std::int32_t own_last_epoch;
    std::int64_t own_log_end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftVoteAnswered::node, "the voter");
        field("candidate", &KraftVoteAnswered::candidate, "the candidate");
        field("pre_vote", &KraftVoteAnswered::pre_vote, "true for a pre-vote");
        field("granted", &KraftVoteAnswered::granted, "true if the vote was granted");
        field("error", &KraftVoteAnswered::error, "Kafka's error code; 0 for none");
        field("epoch", &KraftVoteAnswered::epoch, "epoch in the request");
        field("own_epoch", &KraftVoteAnswered::own_epoch, "epoch of the voter after the request");
        field("candidate_last_epoch", &KraftVoteAnswered::candidate_last_epoch,
              "epoch of the last record in the candidate's log");
        field("candidate_log_end", &KraftVoteAnswered::candidate_log_end,
              "end of the candidate's log");
        field("own_last_epoch", &KraftVoteAnswered::own_last_epoch,
              "epoch of the last record in the voter's log");
        field("own_log_end", &KraftVoteAnswered::own_log_end, "end of the voter's log");
    }
};

struct KraftVoteCounted {
    static constexpr std::string_view kName = "kraft_vote_counted";
    static constexpr std::string_view kMeaning = "a candidate received a vote or a rejection";
    std::int32_t node;
    std::int32_t voter;
    std::int32_t epoch;
    bool pre_vote;
    bool granted;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftVoteCounted::node, "the candidate");
        field("voter", &KraftVoteCounted::voter, "the voter");
        field("epoch", &KraftVoteCounted::epoch, "epoch of the election");
        field("pre_vote", &KraftVoteCounted::pre_vote, "true for a pre-vote");
        field("granted", &KraftVoteCounted::granted, "true if the vote was granted");
    }
};

struct KraftElectionWon {
    static constexpr std::string_view kName = "kraft_election_won";
    static constexpr std::string_view kMeaning = "a candidate won an election or a pre-vote";
    std::int32_t node;
    std::int32_t epoch;
    bool pre_vote;
    std::vector<std::int32_t> granted;
    std::int64_t log_end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftElectionWon::node, "the candidate");
        field("epoch", &KraftElectionWon::epoch, "epoch of the election");
        field("pre_vote", &KraftElectionWon::pre_vote, "true if it won only the pre-vote");
        field("granted", &KraftElectionWon::granted, "nodes that granted their vote");
        field("log_end", &KraftElectionWon::log_end, "log end of the candidate");
    }
};

struct KraftReplicaProgressed {
    static constexpr std::string_view kName = "kraft_replica_progressed";
    static constexpr std::string_view kMeaning = "the leader updated the log end of a replica";
    std::int32_t node;
    std::int32_t epoch;
    std::int32_t replica;
    bool voter;
    std::int64_t end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftReplicaProgressed::node, "the leader");
        field("epoch", &KraftReplicaProgressed::epoch, "its epoch");
        field("replica", &KraftReplicaProgressed::replica, "the replica");
        field("voter", &KraftReplicaProgressed::voter,
              "true if the replica is a voter, which the high watermark depends on");
        field("end", &KraftReplicaProgressed::end, "log end of the replica");
    }
};

struct KraftHighWatermarkAdvanced {
    static constexpr std::string_view kName = "kraft_high_watermark_advanced";
    static constexpr std::string_view kMeaning = "the high watermark of a node advanced";
    std::int32_t node;
    std::int32_t epoch;
    bool as_leader;
    std::optional<std::int64_t> from;
    std::int64_t to;
    std::int64_t log_end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftHighWatermarkAdvanced::node, "the node");
        field("epoch", &KraftHighWatermarkAdvanced::epoch, "its epoch");
        field("as_leader", &KraftHighWatermarkAdvanced::as_leader,
              "true if computed by the leader; false if received from it");
        field("from", &KraftHighWatermarkAdvanced::from, "old high watermark, if known");
        field("to", &KraftHighWatermarkAdvanced::to, "new high watermark");
        field("log_end", &KraftHighWatermarkAdvanced::log_end, "log end of the node");
    }
};

struct KraftSnapshotCreated {
    static constexpr std::string_view kName = "kraft_snapshot_created";
    static constexpr std::string_view kMeaning = "a snapshot of the metadata became durable";
    std::int32_t node;
    std::int64_t end;
    std::int32_t epoch;
    std::int64_t bytes;
    bool fetched;
    std::optional<std::int64_t> high_watermark;
    std::int64_t log_end;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftSnapshotCreated::node, "the node");
        field("end", &KraftSnapshotCreated::end, "it replaces all records below this offset");
        field("epoch", &KraftSnapshotCreated::epoch, "epoch of the last of these records");
        field("bytes", &KraftSnapshotCreated::bytes, "size of the file");
        field("fetched", &KraftSnapshotCreated::fetched,
              "true if fetched from the leader; false if generated by the node");
        field("high_watermark", &KraftSnapshotCreated::high_watermark,
              "high watermark of the node");
        field("log_end", &KraftSnapshotCreated::log_end, "log end of the node");
    }
};

struct KraftSnapshotDeleted {
    static constexpr std::string_view kName = "kraft_snapshot_deleted";
    static constexpr std::string_view kMeaning = "a snapshot was deleted";
    std::int32_t node;
    std::int64_t end;
    std::int32_t epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftSnapshotDeleted::node, "the node");
        field("end", &KraftSnapshotDeleted::end, "it replaced all records below this offset");
        field("epoch", &KraftSnapshotDeleted::epoch, "epoch of the last of these records");
    }
};

struct KraftSnapshotLoaded {
    static constexpr std::string_view kName = "kraft_snapshot_loaded";
    static constexpr std::string_view kMeaning = "the state machine of a node loaded a snapshot";
    std::int32_t node;
    std::int64_t end;
    std::int32_t epoch;
    KraftRole role;
    bool writable;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftSnapshotLoaded::node, "the node");
        field("end", &KraftSnapshotLoaded::end, "it replaces all records below this offset");
        field("epoch", &KraftSnapshotLoaded::epoch, "epoch of the last of these records");
        field("role", &KraftSnapshotLoaded::role, "role of the node");
        field("writable", &KraftSnapshotLoaded::writable,
              "true if the state machine can append as leader");
    }
};

struct KraftLeadershipClaimed {
    static constexpr std::string_view kName = "kraft_leadership_claimed";
    static constexpr std::string_view kMeaning =
        "the state machine of the leader has applied all earlier records and can append";
    std::int32_t node;
    std::int32_t epoch;
    std::int64_t epoch_start;
    std::int64_t applied;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftLeadershipClaimed::node, "the leader");
        field("epoch", &KraftLeadershipClaimed::epoch, "its epoch");
        field("epoch_start", &KraftLeadershipClaimed::epoch_start,
              "offset of its leader-change record");
        field("applied", &KraftLeadershipClaimed::applied, "offset after the last applied record");
    }
};

struct KraftFailed {
    static constexpr std::string_view kName = "kraft_failed";
    static constexpr std::string_view kMeaning =
        "a node of the metadata quorum stopped because of a fatal error";
    /// The error that violates `quorum_keeps_committed`.
    static constexpr std::string_view kTruncatesCommitted =
        "the leader requested the truncation of committed records";
    std::int32_t node;
    std::string why;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &KraftFailed::node, "the node");
        field("why", &KraftFailed::why, "the error");
    }
};

using KraftFacts =
    std::tuple<KraftStarted, KraftElectionStored, KraftStateChanged, KraftVoteAnswered,
               KraftVoteCounted, KraftElectionWon, KraftReplicaProgressed,
               KraftHighWatermarkAdvanced, KraftSnapshotCreated, KraftSnapshotDeleted,
               KraftSnapshotLoaded, KraftLeadershipClaimed, KraftFailed>;

}  // namespace assize::model
