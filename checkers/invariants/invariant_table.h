#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "checkers/core/property_table.h"
#include "checkers/core/violation.h"
#include "sim/enum_names.h"

namespace assize::checkers {

/// The conditions that the internal state of the nodes must always satisfy. The class WhiteBox
/// checks them.
/// Source: docs/internals/invariants.md.
// clang-format off
enum class Invariant : std::uint8_t {
    // Logs.
    kContiguousBatches, kLogOffsetsInOrder, kLogEpochsIncrease, kIndexMatchesLog,
    kRecoveryKeepsPrefix, kProducerStateMatchesLog, kRetentionDeletesOnlyDue,
    kOnlyCommittedCompacted, kRecordsNeverChange,
    // Replication.
    kOneLeaderPerEpoch, kPartitionEpochsIncrease, kValidIsrAndElr, kLeaderWaitsForIsr,
    kFollowerHasFetched, kLogsMatch, kIsrHasCommitted, kNewLeaderHasCommitted,
    kSomeReplicaHasCommitted, kIsrReachesHighWatermark, kCommittedNeverChanges, kIsrKeepsCommitted,
    kAcksAllWaitsForIsr, kNoCommitBelowMinIsr, kJoinsIsrWhenCaughtUp, kFollowsCommittedMetadata,
    kFollowerServesCommitted, kReassignmentEndsInSync, kFailedDirectoryIsOffline,
    kLaggingFollowerRemoved, kReplicaStaysInElr, kMinIsrAsConfigured,
    // KRaft's metadata quorum.
    kOneQuorumLeader, kQuorumEpochStored, kOneValidVote, kMajorityHasCommitted,
    kValidQuorumHighWatermark, kMetadataLogsMatch, kQuorumLeaderHasCommitted,
    kSomeVoterHasCommitted, kSnapshotIsCommitted, kLeaderLoadsNoSnapshot, kQuorumKeepsCommitted,
    kValidQuorumRoles, kEpochNeedsPreVote, kVoterListsMatch, kMetadataImagesMatch,
    kResponseAfterCommit, kBrokerEpochsIncrease, kFencedBrokerLeadsNothing, kSilentBrokerFenced,
    // Consumer groups.
    kValidGroupStates, kOneMemberPerPartition, kOnlyCurrentMembersCommit, kUniqueMemberIds,
    kMemberEpochsIncrease, kStableOffsetFetchWaits, kUsedOffsetsNeverExpire, kLoadedOffsetsMatchLog,
    kSilentMemberRemoved,
    // Producers.
    kUniqueProducerEpoch, kAtMostFiveInFlight, kNoEarlyExpiry,
    // Transactions.
    kValidTransactionStates, kOneCoordinatorPerEpoch, kUniqueProducerId, kMarkersFollowDecision,
    kMarkersAgree, kValidLastStableOffset, kProducerEpochsIncrease, kOpenTransactionIsKnown,
    kMarkerHasLaterEpoch, kExpiredTransactionAborted,
    // ZooKeeper, and Kafka with ZooKeeper.
    kOneControllerPerEpoch, kStaleRequestsRejected, kConditionalStateWrites,
    kEphemeralsFollowSessions, kLinearizableWrites, kZnodeTreesMatch, kNoEarlySessionExpiry,
    kSentStateIsCommitted, kValidStateZnode, kValidIdAndTopicZnodes, kSilentSessionExpires,
    // ZAB, ZooKeeper's broadcast protocol.
    kOneZabLeader, kZabLogsInOrder, kZabSyncsBeforeAck, kZabMajorityHasCommitted,
    kZabKeepsCommitted, kZabAppliesInOrder, kZabStateIsDurable,
    // Stale messages.
    kStaleBrokerEpochRejected, kStaleLeaderEpochRejected, kStaleQuorumEpochRejected,
    kStaleGenerationRejected, kStaleProducerRejected, kStaleMarkerRejected, kStaleRoleIgnored,
    kReplicaIgnoresStaleResponse, kConsumerIgnoresStaleResponse, kStaleAssignmentIgnored,
    kProducerKeepsNewerLeader,
};
// clang-format on
/// Users see the enumerators under names such as "one_leader_per_epoch".
ENUM_NAMES(Invariant);

/// A row of the table of invariants.
struct InvariantRow {
    Invariant invariant;
    /// A short id for the invariant, which older test results and documents use instead of its
    /// name.
    std::string_view id;
    Property property;  // The guarantee that a violation breaks.
    /// The kind of violation. Each known cause (caveat) can explain only certain kinds.
    Anomaly anomaly;
    std::string_view meaning;
};

std::span<const InvariantRow> all_invariants();
const InvariantRow& row_of(Invariant invariant);

}  // namespace assize::checkers
