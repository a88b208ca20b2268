#include "model/planted_bug.h"

#include <algorithm>
#include <array>

#include "model/planted_bug_list.h"
#include "sim/containers.h"
#include "sim/invariant.h"

namespace assize::model {

namespace {

struct Described {
    PlantedBug bug;
    std::string_view name;
    std::string_view meaning;
    std::string_view source = {};  // Empty: Kafka never had the bug.
    std::string_view versions = {};
};

// In the order of the enum.
constexpr auto kDescribed = std::to_array<Described>({
    {PlantedBug::kAcknowledgeBeforeIsr, "acknowledge_before_isr",
     "acks=all is answered before the ISR has the records"},
    {PlantedBug::kTruncateToHighWatermark, "truncate_to_high_watermark",
     "a follower of a new leader truncates its log to its high watermark", "KIP-101",
     "before 0.11"},
    {PlantedBug::kHighWatermarkRunsAhead, "high_watermark_runs_ahead",
     "a leader's high watermark is the end of its own log"},
    {PlantedBug::kSkipRecordOnFetch, "skip_record_on_fetch",
     "a consumer's fetch leaves out its first record"},
    {PlantedBug::kElectOutsideIsr, "elect_outside_isr",
     "any replica that is up is elected as if in sync"},
    {PlantedBug::kCommitMetadataWithMinority, "commit_metadata_with_minority",
     "the quorum's leader commits records that only it has"},
    {PlantedBug::kCompactAwayLastValue, "compact_away_last_value",
     "compaction also deletes the last value of a key"},
    {PlantedBug::kCommitFromOldGeneration, "commit_from_old_generation",
     "a coordinator accepts commits of older generations", "KAFKA-2596", "before 0.9"},
    {PlantedBug::kOffsetsBeforeReplicated, "offsets_before_replicated",
     "committed offsets are confirmed before they are replicated"},
    {PlantedBug::kExpiredMemberKeepsPartitions, "expired_member_keeps_partitions",
     "a member whose session expired keeps its partitions"},
    {PlantedBug::kMissedHighWatermark, "missed_high_watermark",
     "a new coordinator returns old offsets until the next commit", "Kafka 4.4.0", "4.4.0"},
    {PlantedBug::kOwnedPartitionsWithoutGeneration, "owned_partitions_without_generation",
     "sticky assignors trust owned partitions of any generation", "KAFKA-7026, KAFKA-12984",
     "before 3.0"},
    {PlantedBug::kAutoCommitAhead, "auto_commit_ahead",
     "auto-commit includes records that poll() has not returned", "KAFKA-2942", "0.9.0.0"},
    {PlantedBug::kNoEpochCheckOnAppend, "no_epoch_check_on_append",
     "leaders append batches of older producer epochs"},
    {PlantedBug::kDuplicateWindowOfOne, "duplicate_window_of_one",
     "a log recognizes only the last batch of a producer as a duplicate", "KAFKA-5494",
     "before 1.0"},
    {PlantedBug::kMarkerAppliedTwice, "marker_applied_twice",
     "a late marker ends the next transaction, too", "KIP-1228", "before 4.2"},
    {PlantedBug::kLastStableOffsetTooHigh, "last_stable_offset_too_high",
     "the last stable offset is one too high"},
    {PlantedBug::kAbortedListMissesLast, "aborted_list_misses_last",
     "fetches do not list the last aborted transaction"},
    {PlantedBug::kProducerStateNotReloaded, "producer_state_not_reloaded",
     "a log loses its producer state in a restart"},
    {PlantedBug::kOffsetsOutsideTransaction, "offsets_outside_transaction",
     "offsets of a transaction are visible before it is committed"},
    {PlantedBug::kMarkersBeforeDecision, "markers_before_decision",
     "markers are sent before the decision is replicated"},
    {PlantedBug::kRetentionBeforeDue, "retention_before_due",
     "retention deletes segments before they are due"},
    {PlantedBug::kRecoveryDropsHalf, "recovery_drops_half",
     "a broker keeps half of each log after its process crashed"},
    {PlantedBug::kLaggingFollowerJoinsIsr, "lagging_follower_joins_isr",
     "a follower joins the ISR before it has caught up"},
    {PlantedBug::kServesFailedDirectory, "serves_failed_directory",
     "a broker serves replicas whose log directory has failed"},
    {PlantedBug::kEpochEndWithoutEpoch, "epoch_end_without_epoch",
     "a look-up of a leader epoch returns an offset without its epoch", "KIP-279", "before 2.0"},
    {PlantedBug::kFetchNotFenced, "fetch_not_fenced",
     "leaders serve fetches with an older leader epoch", "KIP-320", "before 2.1"},
    {PlantedBug::kAlterPartitionWithoutBrokerEpoch, "alter_partition_without_broker_epoch",
     "the controller ignores the broker epochs of a proposed ISR", "KIP-903", "before 3.5"},
    {PlantedBug::kShrinkBeforeConfirmed, "shrink_before_confirmed",
     "a leader uses a smaller ISR before the controller has confirmed it", "KIP-497",
     "none: a rule of the KIP"},
    {PlantedBug::kNoEligibleLeaderReplicas, "no_eligible_leader_replicas",
     "only the last member of the ISR can be elected, whatever it lost", "KIP-966", "before 4.0"},
    {PlantedBug::kProduceNotVerified, "produce_not_verified",
     "leaders append records without asking whether their transaction is open", "KIP-890",
     "before 3.6"},
    {PlantedBug::kEndTxnNotFenced, "end_txn_not_fenced", "a late EndTxn ends the next transaction",
     "KAFKA-17754", "before 4.0"},
    {PlantedBug::kMetadataNotFlushed, "metadata_not_flushed",
     "controllers confirm metadata before it is on disk", "KAFKA-10533",
     "before the release of 2.8"},
    {PlantedBug::kFailedSendIgnored, "failed_send_ignored",
     "a producer commits a transaction in which a send failed"},
    {PlantedBug::kFetchUnstableOffsets, "fetch_unstable_offsets",
     "a consumer fetches committed offsets without waiting for open transactions", "KIP-447",
     "before 2.5"},
    {PlantedBug::kElrForgetsMembers, "elr_forgets_members",
     "the ELR loses its members at the next change of the partition"},
    {PlantedBug::kEpochBumpAfterAppend, "epoch_bump_after_append",
     "a producer raises its epoch to retry a batch that was appended"},
    {PlantedBug::kNoCommitBeforeRevocation, "no_commit_before_revocation",
     "a consumer does not auto-commit before its partitions are revoked"},
    {PlantedBug::kLaggingFollowerStays, "lagging_follower_stays",
     "a leader never removes a lagging follower from the ISR"},
    {PlantedBug::kSilentBrokerNotFenced, "silent_broker_not_fenced",
     "the controller does not fence a broker whose session expired"},
    {PlantedBug::kSessionExpiresLate, "session_expires_late",
     "a silent member is removed only after three session timeouts"},
    {PlantedBug::kTransactionNeverTimesOut, "transaction_never_times_out",
     "a coordinator does not abort a transaction after its timeout"},
    {PlantedBug::kSequencesIgnored, "sequences_ignored",
     "a leader ignores the sequence numbers of an idempotent producer"},
    {PlantedBug::kCommitMarkerAborts, "commit_marker_aborts",
     "the partition 1 of a topic gets an abort marker for each commit"},
    {PlantedBug::kFetchedOffsetTooHigh, "fetched_offset_too_high",
     "a coordinator returns each committed offset plus one"},
    {PlantedBug::kRemovedQuotaStays, "removed_quota_stays",
     "a client is still throttled after its last quota was removed", "KAFKA-9658", "before 2.5"},
    {PlantedBug::kFetchLargerThanQuota, "fetch_larger_than_quota",
     "a fetch that exceeds the quota of all windows is answered empty for ever", "KAFKA-9677",
     "before 2.5"},
    {PlantedBug::kBareLoginNeverExpires, "bare_login_never_expires",
     "a login with bare SASL tokens never expires", "KAFKA-9241", "before 2.5"},
    {PlantedBug::kScramNonceNotChecked, "scram_nonce_not_checked",
     "a server accepts a final SCRAM message with another nonce", "CVE-2024-56128",
     "before 3.7.2, and 3.8.0"},
    {PlantedBug::kHighWatermarkBelowMinIsr, "high_watermark_below_min_isr",
     "the high watermark advances while the ISR is below min.insync.replicas", "KAFKA-15583",
     "before 3.7"},
    {PlantedBug::kStrayLogOfRecreatedTopic, "stray_log_of_recreated_topic",
     "a starting broker keeps the log of a deleted topic whose name is in use again", "KAFKA-14616",
     "before 3.7"},
    {PlantedBug::kRetentionAboveHighWatermark, "retention_above_high_watermark",
     "retention deletes segments above the high watermark", "KAFKA-5634", "before 0.11.0.1"},
    {PlantedBug::kSegmentDirectoryNotSynced, "segment_directory_not_synced",
     "a flush does not sync the directory of new segments", "KAFKA-3968", "before 3.0"},
    {PlantedBug::kTombstoneAgesByTimestamp, "tombstone_ages_by_timestamp",
     "compaction takes the age of a tombstone from its timestamp", "KAFKA-4529", "0.10.1.0"},
    {PlantedBug::kSnapshotNotSynced, "snapshot_not_synced",
     "a snapshot of the metadata is renamed before it is on disk", "KAFKA-15312", "before 3.5.2"},
    {PlantedBug::kSnapshotIdOffByOne, "snapshot_id_off_by_one",
     "the id of a snapshot is its last offset, not its end", "KAFKA-14618", "before 3.4"},
    {PlantedBug::kFollowerChecksSequence, "follower_checks_sequence",
     "a follower refuses a batch of an unknown producer unless its sequence is 0", "KAFKA-6003",
     "before 0.11.0.2"},
    {PlantedBug::kVerificationNotGuarded, "verification_not_guarded",
     "a verified batch is appended although its transaction has ended since", "KAFKA-14884",
     "before the release of 3.6"},
    {PlantedBug::kHighWatermarkReadTwice, "high_watermark_read_twice",
     "a fetch with read_committed passes the last stable offset if the high watermark moves",
     "KAFKA-9807", "before 2.5"},
    {PlantedBug::kGroupsLoadedFromFirstRead, "groups_loaded_from_first_read",
     "a new coordinator loads only the first segment of its groups' log", "KAFKA-5600",
     "before 0.11.0.1"},
    {PlantedBug::kEpochOfDeletedTopic, "epoch_of_deleted_topic",
     "a consumer takes the leaders of a recreated topic for outdated ones", "KAFKA-12257",
     "before 3.0"},
    {PlantedBug::kAuthorizerNotLoaded, "authorizer_not_loaded",
     "a starting broker decides before it has loaded the ACLs", "KAFKA-13649", "before 3.3"},
    {PlantedBug::kPrefixScanStopsEarly, "prefix_scan_stops_early",
     "the authorizer misses a prefixed ACL that sorts before another name", "KAFKA-14265",
     "before 3.3.1"},
    {PlantedBug::kNoAclFoundForRequest, "no_acl_found_for_request",
     "a resource with ACLs is open to users whom they do not name", "KAFKA-14435", "before 3.3.2"},
    {PlantedBug::kAclRemovalWithoutCreation, "acl_removal_without_creation",
     "a broker fails on an ACL that is created and removed in one step", "KAFKA-13889",
     "before 3.3"},
    {PlantedBug::kNoControllerEpochFencing, "no_controller_epoch_fencing",
     "ZooKeeper and the brokers obey a controller that was replaced", "KAFKA-6082", "before 2.1"},
    {PlantedBug::kNoBrokerEpochs, "no_broker_epochs",
     "a restarted broker obeys requests for its last incarnation", "KIP-380", "before 2.2"},
    {PlantedBug::kStaleZkVersion, "stale_zk_version",
     "a leader with an old version of its znode cannot change the ISR", "KAFKA-2729", "before 1.1"},
    {PlantedBug::kResignKeepsControllerZnode, "resign_keeps_controller_znode",
     "a controller resigns, but keeps its znode", "KAFKA-13407", "reported in 2021"},
    {PlantedBug::kAckNewleaderBeforeSync, "ack_newleader_before_sync",
     "a ZooKeeper follower confirms a leader's history before it is on disk", "ZOOKEEPER-4646",
     "ZooKeeper before 3.9.2"},
});

constexpr auto kBugs = [] {
    std::array<PlantedBug, kDescribed.size()> bugs{};
    for (std::size_t i = 0; i < bugs.size(); ++i) bugs[i] = kDescribed[i].bug;
    return bugs;
}();

const Described& described(PlantedBug bug) {
    const auto index = static_cast<std::size_t>(bug);
    INVARIANT(index < kDescribed.size(), "each variant is described");
    return kDescribed[index];
}

}  // namespace

std::string_view to_string(PlantedBug bug) {
    return described(bug).name;
}

std::string_view describe(PlantedBug bug) {
    return described(bug).meaning;
}

std::string_view source_of(PlantedBug bug) {
    return described(bug).source;
}

std::string_view versions_of(PlantedBug bug) {
    return described(bug).versions;
}

BugScope scope_of(PlantedBug bug) {
    using enum PlantedBug;
    constexpr std::array kOfKraft{
        kElectOutsideIsr,          kCommitMetadataWithMinority, kAlterPartitionWithoutBrokerEpoch,
        kNoEligibleLeaderReplicas, kMetadataNotFlushed,         kElrForgetsMembers,
        kSilentBrokerNotFenced,    kScramNonceNotChecked,       kMissedHighWatermark,
        kRemovedQuotaStays,        kFetchLargerThanQuota,       kAuthorizerNotLoaded,
        kPrefixScanStopsEarly,     kNoAclFoundForRequest,       kAclRemovalWithoutCreation,
        kStrayLogOfRecreatedTopic, kSnapshotNotSynced,          kSnapshotIdOffByOne};
    constexpr std::array kOfZooKeeper{kNoControllerEpochFencing, kNoBrokerEpochs, kStaleZkVersion,
                                      kResignKeepsControllerZnode, kAckNewleaderBeforeSync};
    if (sim::contains(kOfKraft, bug)) return BugScope::kKraft;
    return sim::contains(kOfZooKeeper, bug) ? BugScope::kZooKeeper : BugScope::kAnyCluster;
}

std::span<const PlantedBug> all_planted_bugs() {
    return kBugs;
}

std::optional<PlantedBug> planted_bug_of(std::string_view name) {
    const auto* found = std::ranges::find(kDescribed, name, &Described::name);
    if (found == kDescribed.end()) return std::nullopt;
    return found->bug;
}

}  // namespace assize::model
