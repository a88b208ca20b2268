#pragma once

#include <span>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

/// Each caveat is defined in its own file in catalogue/. The file is named after the caveat.
extern const Caveat kAccessRejected, kAcksZeroReconnects, kAddressUnreachable, kAllReplicasLoseData,
    kAssignmentSentOnce, kAssignmentTakenLate, kAutoCommitSkipsUnvalidatedPosition,
    kClassicMembersMissRebalance, kClockJump, kClusterReplaced, kCommitAfterLeaving,
    kCommitRetriedForDeletedTopic, kCommitWithoutLeaderEpoch, kCompactedLogKeepsOneBatch,
    kCompactedProducerTruncated, kConsumerRejected, kCooperativeRevocationSkipsCommit,
    kCoordinatorLoadsUncommittedState, kCorruptFile, kCorruptRecord, kDamagedClientMessage,
    kDamagedNodeMessage, kDeletedEpochsHideDivergence, kDowngradeStoresTargetAssignment,
    kEligibleReplicasStayDown, kEndlessReassignment, kEpochBumpAfterFailedSend,
    kExpiredBatchLeavesGap, kFailedBatchSequenceReused, kFailedLogDirectory, kFailedSendWrittenLate,
    kFirstBatchOvertaken, kHeartbeatIntervalAboveSessionTimeout, kHighWatermarkWaitsForFollower,
    kIgnoredSync, kInternalTopicNeedsMoreBrokers, kInventedResponse, kLateAttemptAfterLostWrite,
    kLateBrokerRegistration, kLateEndTxn, kLateJoinHeartbeat, kLateMarkerEndsNextTransaction,
    kLateOffsetCommit, kLateUpdateMetadata, kLateWriteJoinsNextTransaction,
    kLeadershipReturnsInFlight, kLogInTwoDirectories, kLogStartInsideBatch, kLogStartMovesBack,
    kMarkerCompactedBeforeCopy, kMarkerSkippedWithoutLeader, kMarkersSkippedAtFailover,
    kMetadataLacksPartitions, kMoreThanFiveBatches, kNoStartAfterPowerLoss, kNodeCannotStart,
    kOffsetFetchBelowHighWatermark, kOffsetOfDeletedTopic, kOffsetsRemoved, kOffsetsReset,
    kOpenTransactionStartDeleted, kPipelineRecordsDeleted, kPoisonRecord, kPositionSetByApplication,
    kProcessingExceedsPollInterval, kProcessingExceedsTransactionTimeout, kProducerIdExpired,
    kProducerSnapshotKeepsOneBatch, kProducerStateDeleted, kQuorumStaysDown, kReassignmentDropsIsr,
    kReassignmentRecreatesDeletedLog, kRebootstrapDisabled, kRebootstrapReachesStaleLeader,
    kRebootstrapWaitsForTrigger, kRegistrationBlockedByOwnSession, kRepeatedMarkerForgottenProducer,
    kRemovedReplicaKeepsLog, kRemovedReplicaStaysEligible, kRemovedReplicaStaysInIsr,
    kReplacedCoordinatorResponds, kReplacedCoordinatorVerifiesWrite, kResetToLatest,
    kRestartUnnoticed, kRestartedCoordinatorWrites, kSessionTimeoutOutOfRange,
    kSingleControllerLosesMetadata, kSplitBatchOvertaken, kStaleIsrExpansion, kStaleMinIsr,
    kStaticLeaderMissesPartitions, kStaticMemberLeavesWhileProcessing,
    kStaticMemberSkipsSecondRound, kTombstoneCompactedBeforeCopy, kTooFewReplicas, kTopicIdDropped,
    kTopicRecreated, kTransactionTimeoutAboveMaximum, kTransactionalIdExpired,
    kTransactionalIdShared, kTruncationIntoCompactedGap, kUncleanLeaderElection,
    kUpgradeForgetsOwnedPartitions, kWipedReplicaNotElected, kWipedVoterVotes, kZooKeeperDataLost;

/// Returns all caveats, sorted by id.
std::span<const Caveat* const> caveat_catalogue();

}  // namespace assize::checkers
