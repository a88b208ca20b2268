#pragma once

// The enumerators of PlantedBug. Include this header only in sources that name a particular bug.

#include <cstdint>

#include "model/planted_bug.h"

namespace assize::model {

enum class PlantedBug : std::uint8_t {
    /// A leader acknowledges records with acks=all as soon as it has appended them, without waiting
    /// for the rest of the ISR. Then only the leader has them.
    kAcknowledgeBeforeIsr,
    /// A follower of a new leader truncates its log to its own high watermark before it fetches,
    /// like Kafka before KIP-101. That lags behind the leader's, so acknowledged records can be
    /// lost.
    kTruncateToHighWatermark,
    /// A leader's high watermark is the end of its own log: consumers read records that may be
    /// truncated.
    kHighWatermarkRunsAhead,
    /// A fetch of a consumer lacks its first record if that is alone in its batch and another batch
    /// follows.
    kSkipRecordOnFetch,
    /// The first active replica becomes leader, in the ISR or not, and the election is not reported
    /// as unclean.
    kElectOutsideIsr,
    /// The leader of the quorum commits records that only it has on disk.
    kCommitMetadataWithMinority,
    /// Compaction also deletes the last record of each key.
    kCompactAwayLastValue,
    /// A coordinator accepts committed offsets from members of an older generation.
    kCommitFromOldGeneration,
    /// A coordinator confirms offsets, and returns them, before they are replicated.
    kOffsetsBeforeReplicated,
    /// A member whose session expired stays in the group, with its partitions.
    kExpiredMemberKeepsPartitions,
    /// A new coordinator misses an advance of the high watermark while it loads its groups, and
    /// returns older offsets until the next write to the partition. A fault of Kafka 4.4.0.
    kMissedHighWatermark,
    /// The sticky assignors trust the partitions that members claim, of any generation
    /// (KAFKA-7026).
    kOwnedPartitionsWithoutGeneration,
    /// A consumer automatically commits records that poll() has not returned yet (KAFKA-2942).
    kAutoCommitAhead,
    /// A leader appends batches with an older producer epoch.
    kNoEpochCheckOnAppend,
    /// A log detects duplicates only of the last batch of each producer, not of the last five.
    kDuplicateWindowOfOne,
    /// A duplicate marker also ends the transaction that is open now.
    kMarkerAppliedTwice,
    /// The last stable offset is one too high: readers see the first record of an open transaction.
    kLastStableOffsetTooHigh,
    /// The response to a fetch lacks the last aborted transaction.
    kAbortedListMissesLast,
    /// A loaded log has lost the state of its producers: duplicate batches are appended.
    kProducerStateNotReloaded,
    /// A coordinator treats pending offsets of a transaction as committed.
    kOffsetsOutsideTransaction,
    /// A coordinator sends markers before its decision is replicated.
    kMarkersBeforeDecision,
    /// Retention deletes segments long before retention.ms or retention.bytes is reached.
    kRetentionBeforeDue,
    /// After a crash of its process, a broker keeps only the first half of each log.
    kRecoveryDropsHalf,
    /// A leader adds a follower to the ISR that has not caught up.
    kLaggingFollowerJoinsIsr,
    /// A broker continues to serve replicas whose log directory has failed.
    kServesFailedDirectory,
    /// The response to a look-up of a leader epoch has an offset, but not the epoch that ends
    /// there,
    /// as before KIP-279. A follower with records of an epoch that the leader never had truncates
    /// its
    /// log to that offset only, and keeps those before it: the logs diverge (KAFKA-6361).
    kEpochEndWithoutEpoch,
    /// A leader does not compare the leader epoch of a fetch with its own, as before KIP-320. A
    /// follower that missed two elections continues after records that others have truncated: its
    /// log diverges (KAFKA-6880).
    kFetchNotFenced,
    /// The controller does not check the broker epochs of a proposed ISR, as before KIP-903. A late
    /// AlterPartition adds a replica that has restarted and lost its log: acknowledged records are
    /// lost when it is elected (KAFKA-14139).
    kAlterPartitionWithoutBrokerEpoch,
    /// A leader does not wait for the replicas that it wants to remove from the ISR, although the
    /// controller has not confirmed that (KIP-497). One of them can still be elected, and lacks
    /// acknowledged records.
    kShrinkBeforeConfirmed,
    /// The controller keeps the last member in the ISR, and no others eligible, as before KIP-966.
    /// If that member loses power and part of its log, it is elected again, and the others truncate
    /// acknowledged records.
    kNoEligibleLeaderReplicas,
    /// A leader does not ask the coordinator whether the transaction of a batch is open, as before
    /// KIP-890. A late batch starts a transaction that never ends (KAFKA-14561).
    kProduceNotVerified,
    /// A coordinator does not compare the producer epoch of an EndTxn with that of the open
    /// transaction. A late one ends the next transaction, and the rest of that one is lost
    /// (KAFKA-17754).
    kEndTxnNotFenced,
    /// Controllers confirm and commit metadata before it is on disk. Committed metadata is lost
    /// when a majority loses power (KAFKA-10533).
    kMetadataNotFlushed,
    /// A failed send does not fail its transaction, which is then committed without those records.
    kFailedSendIgnored,
    /// A consumer fetches committed offsets without `requireStable`, as before KIP-447. It starts
    /// before records whose transaction is about to commit, and processes them again.
    kFetchUnstableOffsets,
    /// The controller computes the ELR from the previous ISR only, not from the previous ELR. A
    /// replica with all committed records is no longer eligible, and one without them is elected.
    kElrForgetsMembers,
    /// An idempotent producer raises its epoch after NOT_ENOUGH_REPLICAS_AFTER_APPEND. The leader
    /// has the batch, and does not recognize the retry as a duplicate.
    kEpochBumpAfterAppend,
    /// A consumer with enable.auto.commit does not commit before it gives up partitions. Their next
    /// owner repeats the records since the last periodic commit.
    kNoCommitBeforeRevocation,
    /// A leader ignores replica.lag.time.max.ms: a follower leaves the ISR only if it is fenced.
    kLaggingFollowerStays,
    /// The controller ignores broker.session.timeout.ms: a broker without heartbeats stays active.
    kSilentBrokerNotFenced,
    /// A coordinator removes a member without heartbeats only after three session timeouts.
    kSessionExpiresLate,
    /// A coordinator ignores transaction.timeout.ms: only a producer ends a transaction.
    kTransactionNeverTimesOut,
    /// A leader appends the batches of an idempotent producer whatever their sequence numbers are.
    /// A retry repeats its records, or follows later ones.
    kSequencesIgnored,
    /// A broker writes each commit marker for the partition 1 of a user's topic as an abort marker.
    kCommitMarkerAborts,
    /// A coordinator returns each committed offset plus one, so a group skips a record.
    kFetchedOffsetTooHigh,
    /// A node keeps the bound of a client whose last quota was removed (KAFKA-9658).
    kRemovedQuotaStays,
    /// A broker does not limit a fetch to the bytes that the client's quota allows in all windows.
    /// A larger one is answered empty, and so is each retry (KAFKA-9677).
    kFetchLargerThanQuota,
    /// A login by SaslHandshake v0 and bare tokens outlasts connections.max.reauth.ms (KAFKA-9241).
    kBareLoginNeverExpires,
    /// The nonce in SCRAM's final message is not compared with the server's (CVE-2024-56128).
    kScramNonceNotChecked,
    /// A leader advances its high watermark while the ISR is smaller than min.insync.replicas.
    /// Consumers read records that the members of the ELR lack (KAFKA-15583).
    kHighWatermarkBelowMinIsr,
    /// A starting broker keeps the log of a deleted topic if it has a replica of a new topic with
    /// that name. That replica never starts (KAFKA-14616).
    kStrayLogOfRecreatedTopic,
    /// Retention deletes segments that are not committed yet: the log start passes the high
    /// watermark (KAFKA-5634).
    kRetentionAboveHighWatermark,
    /// A flush syncs new segments, but not their directory. A power loss can remove segments below
    /// the recovery point (KAFKA-3968).
    kSegmentDirectoryNotSynced,
    /// Compaction counts delete.retention.ms from the timestamp of a tombstone, not from its first
    /// cleaning. One with an old timestamp is removed at once (KAFKA-4529).
    kTombstoneAgesByTimestamp,
    /// A snapshot of the metadata log gets its name before it is synced. It can be empty after a
    /// power loss (KAFKA-15312).
    kSnapshotNotSynced,
    /// The id of a snapshot has its last offset in place of its end. A node that loads it applies
    /// the last batch again (KAFKA-14618).
    kSnapshotIdOffByOne,
    /// A follower without the state of a producer accepts only sequence 0 from its leader. It stops
    /// to replicate after it has skipped deleted records (KAFKA-6003).
    kFollowerChecksSequence,
    /// A leader appends a verified batch although the marker of its transaction was written after
    /// the verification. The batch starts a transaction that never ends (KAFKA-14884).
    kVerificationNotGuarded,
    /// A fetch with read_committed finds no open transaction below the high watermark, and then
    /// reads up to a later high watermark (KAFKA-9807).
    kHighWatermarkReadTwice,
    /// A group coordinator keeps the state that it has after the first read of its log, which ends
    /// with the first segment (KAFKA-5600).
    kGroupsLoadedFromFirstRead,
    /// A consumer keeps the leader epochs of a deleted topic, and ignores the lower ones of a new
    /// topic with that name (KAFKA-12257).
    kEpochOfDeletedTopic,

    // These have an effect only in a cluster with an authorizer.

    /// A starting broker serves clients before it has read the metadata log, and decides without
    /// the ACLs (KAFKA-13649).
    kAuthorizerNotLoaded,
    /// The search among the sorted ACLs ends at the first name that is no prefix of the resource's,
    /// and misses shorter prefixes (KAFKA-14265).
    kPrefixScanStopsEarly,
    /// allow.everyone.if.no.acl.found applies if no ACL matches the request, although the resource
    /// has ACLs (KAFKA-14435).
    kNoAclFoundForRequest,
    /// A broker that reads the creation and the removal of an ACL in one step applies only the
    /// removal, and fails because it does not have that ACL (KAFKA-13889).
    kAclRemovalWithoutCreation,

    // These have an effect only in a cluster with ZooKeeper.

    /// The controller's writes do not depend on the version of /controller_epoch, and brokers obey
    /// requests of any controller epoch. A replaced controller can still change partitions
    /// (KAFKA-6082).
    kNoControllerEpochFencing,
    /// Requests between the controller and a broker are not checked against the broker's epoch, as
    /// before KIP-380. A broker that restarted obeys requests for its last incarnation, and the
    /// controller can miss the restart (KAFKA-7235).
    kNoBrokerEpochs,
    /// A leader is left with an old version of its partition's znode, so that each of its changes
    /// of the ISR is refused (KAFKA-2729).
    kStaleZkVersion,
    /// A controller resigns, but keeps /controller: no other broker is elected (KAFKA-13407).
    kResignKeepsControllerZnode,
    /// A ZooKeeper follower acknowledges NEWLEADER before the leader's history is on its disk.
    /// Committed transactions are lost if it loses power and then leads (ZOOKEEPER-4646).
    kAckNewleaderBeforeSync,
};

}  // namespace assize::model
