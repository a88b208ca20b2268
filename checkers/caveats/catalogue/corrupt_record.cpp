#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/damage.h"
#include "checkers/caveats/matching/losses.h"
#include "checkers/caveats/matching/stalls.h"
#include "checkers/core/witness.h"
#include "checkers/properties/unchecked_records.h"

namespace assize::checkers {

namespace {

constexpr Anomalies kOfUnreadCommits{Anomaly::kCommitRegression, Anomaly::kStaleOffsetFetch,
                                     Anomaly::kRepeatedProcessing};

/// Kafka does not repair a corrupt record in the leader's log, and does not elect another leader.
/// Followers fetch the corrupt record again and again, and may leave and rejoin the ISR meanwhile.
void add_corrupt_leaders(Observation& seen) {
    for (const std::string& partition : seen.run().partitions()) {
        const auto damage = damage_at_leader(partition, seen.run());
        if (!damage) continue;
        add_damage(seen, DamageKind::kStalled, {.partition = partition},
                   seen.after_healing(*damage + ", so no follower can copy that record"));
    }
}

/// Finds the nodes that cannot copy the metadata log, because a record is corrupt on the disk of
/// the quorum's leader. Such a node rejects the record and fetches it again.
/// Source: Kafka 4.4, KafkaRaftClient.appendAsFollower.
void add_corrupt_quorum_leader(Observation& seen) {
    const auto leader = seen.run().white_box().quorum().latest_leader();
    const PartitionShadow* logs = seen.run().partition_history().known(kMetadataLabel, "");
    if (!leader || !logs || !seen.run().is_running(*leader)) return;
    const auto damaged = seen.run().white_box().damage().damaged_at(*logs, *leader);
    if (!damaged) return;
    const Cause cause = seen.after_healing(
        fmt::format("the record at offset {} of the metadata log is damaged on the disk of its "
                    "leader, {}, so no node can read that record from there",
                    *damaged, seen.setup().node_name(*leader)));
    // The leader does not become the active controller if it has yet to apply the record itself.
    add_damage(seen, DamageKind::kStalled, {.partition = std::string(kMetadataLabel)}, cause);
    const model::Offset end = logs->find(model::BrokerId(*leader))->end;
    for (const auto& [node, log] : logs->replicas) {
        if (log.end < end && log.end.value() <= *damaged)
            add_damage(seen, DamageKind::kStalled, {.node = seen.setup().node_name(node.value())},
                       cause);
    }
}

/// Returns true if a node's metadata log ends inside a batch of the leader. The checksum does not
/// cover the base offset of a batch, so recovery keeps a batch whose offset has changed. The node
/// then rejects the leader's batch, which begins below the node's log end.
/// Source: Kafka 4.4, DefaultRecordBatch; UnifiedLog.append.
bool ends_inside_batch(const Observation& seen, const PartitionShadow& logs, model::Offset end) {
    const auto leader = seen.white_box().quorum().latest_leader();
    const ReplicaShadow* source = leader ? logs.find(model::BrokerId(*leader)) : nullptr;
    const auto epoch = source ? source->epoch_at(end) : std::nullopt;
    const auto* written = epoch ? sim::lookup(logs.epochs, *epoch) : nullptr;
    const BatchMark* next = written ? written->find_around(end) : nullptr;
    return next && next->base != end;
}

/// Finds the nodes that are stuck because their own metadata log is corrupt.
void add_corrupt_quorum_followers(Observation& seen) {
    const PartitionShadow* logs = seen.run().partition_history().known(kMetadataLabel, "");
    if (!logs) return;
    for (const auto& [node, log] : logs->replicas) {
        const auto damaged = seen.white_box().damage().damaged_at(*logs, node.value());
        if (!damaged) continue;
        const std::string name = seen.setup().node_name(node.value());
        const auto add = [&](const std::string& result) {
            add_damage(seen, DamageKind::kStalled, {.node = name},
                       seen.after_healing(fmt::format(
                           "the metadata log is damaged on the disk of {}, {}", name, result)));
        };
        if (ends_inside_batch(seen, *logs, log.end))
            add(fmt::format("and ends at offset {}, which is inside a batch of the leader",
                            log.end.value()));
        // The checksum does not cover the epoch of a batch either. The leader rejects each fetch
        // from a later epoch than its own, and a node that is not a voter cannot start an election.
        // Source: Kafka, QuorumState.initialize.
        if (seen.white_box().quorum().is_ahead_of_voters(node.value()))
            add("which now has a later epoch than all controllers");
        // Nor does it cover the length, so a longer batch only seems to be incomplete.
        // Source: Kafka 4.4, FileLogInputStream.nextBatch.
        const auto& applied =
            seen.history().last<model::MetadataApplied>(seen.history().life_of(name));
        if (seen.run().is_running(node.value()) && applied && applied->end == *damaged &&
            log.end.value() > *damaged)
            add(fmt::format("which has applied no record from offset {} on", *damaged));
    }
}

/// Finds consumers that are stuck on a corrupt record of a follower. After a checksum error, a
/// consumer keeps fetching from the same preferred read replica (KIP-392).
void add_corrupt_followers(Observation& seen) {
    for (const Reader& reader : readers_at_end(seen)) {
        const std::string& partition = reader.partition;
        const Where healed{.subject = partition,
                           .after = seen.run().healing().began.value_or(kEndOfRun)};
        for (const auto& served : seen.history().all<model::FollowerReadServed>(healed)) {
            const std::int32_t broker = served->broker.value();
            const std::int64_t end = served->end.value();
            const auto node = std::ranges::find(seen.setup().nodes, broker, &NodeSetup::id);
            const auto damaged = seen.losses().damaged_at(partition, broker);
            if (node == seen.setup().nodes.end() || node->rack != reader.consumer.rack ||
                !damaged || *damaged >= end || reader.next >= end)
                continue;
            add_damage(seen, DamageKind::kStalled,
                       {.partition = partition, .client = reader.consumer.name},
                       seen.after_healing(fmt::format(
                           "the record at offset {} of {} is damaged on the disk of {}, "
                           "and consumers in the same rack read from that broker",
                           *damaged, partition, node->name)));
        }
    }
}

/// Finds the transaction of a marker that the leader could not read. The leader treats
/// the transaction as still open, or lets the producer's next marker end it.
void add_unread_marker(Observation& seen, const state::WrittenBatch& marker, const Cause& cause) {
    const state::WrittenBatches& logs = seen.ledger().logs();
    const std::string& partition = seen.ledger().partition_name(marker.partition);
    for (const state::WrittenBatches::OpenedTransaction& each :
         logs.partitions()[marker.partition].transactions) {
        // The same marker can be written twice: log recovery truncates the damaged marker, and the
        // coordinator writes it again. So `marker` may be an earlier write of the marker `last`.
        const state::WrittenBatch* last =
            each.marker == state::kNoNumber ? nullptr : &logs.written()[each.marker];
        const bool is_like_last =
            !last || (marker.part == last->part && marker.producer_epoch == last->producer_epoch &&
                      marker.written <= last->written);
        if (!marker.shares_sequence_with(logs.written()[each.opened_by]) ||
            marker.base < each.first || !is_like_last)
            continue;
        const bool is_commit = marker.part == state::TransactionPart::kCommitMarker;
        add_damage(
            seen, is_commit ? DamageKind::kMissingCommit : DamageKind::kMissingAbort,
            {.partition = partition, .offsets = {each.first, last ? last->base : Range().end}},
            cause);
    }
}

/// After a restart or a truncation, a replica rebuilds its transaction state from its log. The
/// replica misses all markers from a damaged record onwards, but it does see later markers.
void add_unread_markers(Observation& seen, const Past<model::BecameLeader>& leader) {
    const std::string& name = leader.process;
    const auto damaged_during = [&](const Stamp& event) {
        return seen.white_box().damage().damaged_during(event.id, leader.subject,
                                                        leader->broker.value());
    };
    const auto damaged_at = damaged_during(leader);
    if (!damaged_at) return;
    const Where earlier{.process = name, .subject = leader.subject, .before = leader.id};
    const sim::EventId read_at =
        std::max(seen.history().last<model::LogLoaded>(earlier, damaged_during).id,
                 seen.history().last<model::LogTruncated>(earlier, damaged_during).id);
    if (read_at == state::kNoEvent) return;
    for (const state::WrittenBatch& each : seen.ledger().logs().written()) {
        if (!each.is_marker() || each.base < *damaged_at || each.written > read_at ||
            seen.ledger().partition_name(each.partition) != leader.subject)
            continue;
        add_unread_marker(
            seen, each,
            {leader.id, fmt::format("{} led {} without the marker at offset {}, because the "
                                    "record at offset {} is damaged on its disk",
                                    name, leader.subject, each.base, *damaged_at)});
    }
    const auto damage = damage_at_leader(leader.subject, seen.run());
    if (!damage || seen.losses().in_force(leader.subject)->leader != leader->broker.value()) return;
    for (const ConsumerSetup& consumer : seen.setup().consumers) {
        if (!consumer.reads_committed) continue;
        add_damage(seen, DamageKind::kStalled,
                   {.partition = leader.subject, .client = consumer.name},
                   {leader.id, *damage + ". That broker has reloaded its log since the damage, "
                                         "and may be missing a marker"});
    }
}

/// Finds the commits that a group coordinator loaded from a damaged log. It does not verify
/// checksums. It ignores a record whose key has an unknown version, and it stores an offset whose
/// key has changed under the wrong key. It then has too few or too many offsets, and an older
/// commit stays in force. Only the lowest damaged offset is known, so each commit from there on may
/// be affected.
/// Source: Kafka 3.9, GroupMetadataManager.doLoadGroupsAndOffsets; Kafka,
/// CoordinatorLoaderImpl.processMemoryRecords.
void add_unread_commits(Observation& seen, const Past<model::CoordinatorLoaded>& load) {
    const std::string log(load->partition);
    const NodeSetup* node = sim::find_by(seen.setup().nodes, load.process, &NodeSetup::name);
    const auto damaged_at =
        node ? seen.white_box().damage().damaged_during(load.id, log, node->id) : std::nullopt;
    if (!damaged_at) return;
    const Cause cause{
        load.id, fmt::format("{} loaded the committed offsets from {}, which is damaged on its "
                             "disk at offset {} or later",
                             load.process, log, *damaged_at)};
    add_damage(seen, DamageKind::kUntrusted, {.partition = log}, cause, load.id);
    const state::Ledger& ledger = seen.ledger();
    ledger.commits().for_each([&](std::uint32_t group, std::uint32_t partition,
                                  const state::Commits::OfPartition& commits) {
        if (seen.run().offsets_partition_of(ledger.group_name(group)) != log) return;
        std::int64_t highest = -1;
        for (const state::CommittedOffset& each : commits.written) {
            if (each.written_at >= *damaged_at && each.written < load.id)
                highest = std::max(highest, each.offset);
        }
        if (highest < 0) return;
        add_damage(seen, DamageKind::kMisreported,
                   {.partition = ledger.partition_name(partition),
                    .offsets = {-1, highest},
                    .group = ledger.group_name(group)},
                   cause);
    });
}

void observe_corrupt_record(Observation& seen) {
    add_corrupt_leaders(seen);
    add_corrupt_quorum_leader(seen);
    add_corrupt_quorum_followers(seen);
    add_corrupt_followers(seen);
    add_divergence(seen, UndetectedDivergence::Cause::kDamagedOffset);
    for (const auto& leader : seen.history().all<model::BecameLeader>())
        add_unread_markers(seen, leader);
    for (const auto& load : seen.history().all<model::CoordinatorLoaded>())
        add_unread_commits(seen, load);
}

}  // namespace

extern const Caveat kCorruptRecord{
    .info =
        {.id = "corrupt-record",
         .kind = CaveatKind::kOutsideFaultModel,
         .evidence = Evidence::kSource,
         .summary =
             "A record is corrupt on a replica's disk, and Kafka does not repair it. Followers "
             "and consumers that read from this replica stop at the corrupt record. A group "
             "coordinator that loads the record can return an older committed offset. If the "
             "damage changes the offset of a batch, the replicas diverge. If it raises the epoch "
             "of a batch in a broker's metadata log, the broker cannot start",
         .reference = "AbstractFetcherThread.processFetchRequest, LogLoader.recoverLog",
         .versions = "trunk of October 2024",
         .workaround = "move the leadership to an intact replica, and delete the corrupt copy",
         .scenario = "corrupt_record"},
    .explains = kOfDivergence | kDirtyReads | kOfUnreadCommits |
                Anomalies{Anomaly::kNoRecovery, Anomaly::kLateSend, Anomaly::kPollSkip,
                          Anomaly::kSkippedProcessing},
    .observe = observe_corrupt_record};

}  // namespace assize::checkers
