#pragma once

// The values of fields in the events about brokers, requests, KRaft and ZooKeeper.

#include <cstdint>
#include <string_view>

#include "sim/enum_names.h"

namespace assize::model {

/// Reason why a server refused the bytes of a request.
enum class RejectionReason : std::uint8_t {
    kBadSize,              // Negative size, or above `socket.request.max.bytes`.
    kBadHeader,            // Invalid request header, or an unknown API.
    kUnsupportedApi,       // An API that this listener does not support.
    kUnsupportedVersion,   // An API version that this listener does not support.
    kBadBody,              // The body does not match the header.
    kFailedWithoutAnswer,  // A request without a response failed: Kafka closes the connection.
};
ENUM_NAMES(RejectionReason);

enum class MessageSide : std::uint8_t { kRequest, kResponse };
ENUM_NAMES(MessageSide);

enum class BrokerState : std::uint8_t {
    kNotRunning,
    kStarting,                   // Not yet registered, or metadata not yet up to its registration.
    kRecovery,                   // Has applied its registration; loads its logs.
    kRunning,                    // Unfenced.
    kPendingControlledShutdown,  // Transfers its leaderships.
    kShuttingDown,
};
ENUM_NAMES(BrokerState);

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

/// State of a server in ZAB.
enum class ZabState : std::uint8_t { kLooking, kFollowing, kLeading };
ENUM_NAMES(ZabState);

/// Phase of ZAB. A looking server is in kElection. A server serves clients only in kBroadcast.
enum class ZabPhase : std::uint8_t { kElection, kDiscovery, kSynchronization, kBroadcast };
ENUM_NAMES(ZabPhase);

/// Reason why a server's state or phase changed.
enum class ZabReason : std::uint8_t {
    kStarted,            // The process started.
    kElected,            // The election ended.
    kPhaseCompleted,     // The previous phase ended normally.
    kLeaderUnreachable,  // No connection to the elected leader.
    kConnectionLost,     // The connection to the leader ended.
    kInitLimit,          // Discovery or synchronization took longer than initLimit.
    kSyncLimit,          // The leader was silent for syncLimit.
    kQuorumLost,         // The leader has no quorum of followers.
    kStaleLeader,        // A follower has a newer epoch or history than the leader.
    kBadPacket,          // A packet was damaged, or out of order.
};
ENUM_NAMES(ZabReason);

/// Way in which a leader brings a follower up to date.
enum class ZabSyncKind : std::uint8_t {
    kDiff,   // Sends the missing transactions.
    kTrunc,  // Has it remove transactions that the leader lacks, then sends the missing ones.
    kSnap,   // Sends a snapshot, then the transactions after it.
};
ENUM_NAMES(ZabSyncKind);

enum class ControlRequest : std::uint8_t { kLeaderAndIsr, kUpdateMetadata, kStopReplica };
constexpr std::string_view to_string(ControlRequest kind) {
    if (kind == ControlRequest::kLeaderAndIsr) return "LeaderAndIsr";
    return kind == ControlRequest::kUpdateMetadata ? "UpdateMetadata" : "StopReplica";
}

}  // namespace assize::model
