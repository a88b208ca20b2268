#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/losses.h"

namespace assize::checkers {

namespace {

void add_missed_tombstone(Observation& seen, state::SendRef send,
                          const state::RecordLocation& location, sim::Instant sent) {
    const state::WrittenBatches::Partition& log = seen.ledger().logs().at(location.partition);
    const sim::Duration retention =
        seen.run().delete_retention(seen.ledger().partition_name(location.partition));
    for (const state::WrittenBatches::LateCopy& copy : log.late_copies) {
        const auto leads_later = [&](const Leadership& each) {
            return each.leader.value() == copy.broker && each.event > copy.event;
        };
        if (location.offset < copy.begin || location.offset >= copy.end ||
            copy.at - sent < retention || std::ranges::none_of(log.leaderships(), leads_later))
            continue;
        return add_missing_tombstone(
            seen, send, location,
            {log.cleanings.upper_bound(location.offset)->second,
             fmt::format("{} reached the offset of a tombstone only after delete.retention.ms, "
                         "when compaction had already removed the tombstone. That broker therefore "
                         "kept the deleted value",
                         seen.setup().node_name(copy.broker))});
    }
}

/// From outside, we see neither the cleaner nor the replica's log, but only its time outside the
/// ISR.
void add_missed_tombstone_from_outside(Observation& seen, state::SendRef send,
                                       const state::RecordLocation& location, sim::Instant sent) {
    const std::string& name = seen.ledger().partition_name(location.partition);
    const auto partition = seen.trackers().outside.partitions.find(name);
    const state::SentBatch* batch = seen.ledger().sends().batch_of(send);
    if (partition == seen.trackers().outside.partitions.end() || !batch ||
        !seen.run().may_compact(name))
        return;
    const sim::Instant removable = sent + seen.run().delete_retention(name);
    for (const OutsideView::Absence& each : partition->second.absences) {
        if (batch->ended < each.last_fetch || !each.leads_later || *each.ended_at < removable)
            continue;
        return add_missing_tombstone(
            seen, send, location,
            {std::min(each.last_fetch, seen.ledger().sends().at(send).invoked),
             fmt::format("{} was outside the ISR until compaction could remove a tombstone, and "
                         "became the leader later",
                         seen.setup().node_name(each.broker))});
    }
}

void add_revived_members(Observation& seen) {
    for (const RevivedMembers::Revival& each : seen.trackers().revived_members.all()) {
        seen.add({Anomaly::kReplicaInvariant}, {.group = each.group},
                 {each.from,
                  fmt::format("{} loaded the removed member {}, because compaction had removed the "
                              "member's tombstones before that broker copied them",
                              seen.run().trace().name(each.coordinator), each.member)},
                 each.until.value_or(kEndOfRun));
    }
}

void observe_tombstone_compacted_before_copy(Observation& seen) {
    add_revived_members(seen);
    if (!seen.wants(kOfMissingTombstones)) return;
    const auto add =
        seen.setup().sees_nodes ? add_missed_tombstone : add_missed_tombstone_from_outside;
    for (const auto& [send, sent] : seen.ledger().sends().tombstones()) {
        for (const state::RecordLocation& each : seen.ledger().record_index().locations_of(send))
            add(seen, send, each, sent);
    }
}

}  // namespace

const Caveat kTombstoneCompactedBeforeCopy{
    .info = {.id = "tombstone-compacted-before-copy",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary =
                 "A replica is away for longer than delete.retention.ms (24 hours by "
                 "default). Compaction removes a tombstone before the replica has copied "
                 "it. The deleted value reappears when that replica becomes the leader. "
                 "In the model, a removed member of a group (KIP-848) reappears in the same way",
             .reference =
                 "LogCleaner.scala, Cleaner.shouldRetainRecord: only time decides. Kafka's design, "
                 "\"What guarantees does log compaction provide?\", lets only a lagging consumer "
                 "miss a tombstone. Reported in Redpanda's blog, 25 June 2026",
             .versions = "3.9 to 4.4: up to 4.2 by that report, and reproduced on 4.4.0",
             .affected = {{3, 9}, {4, 4}},
             .workaround =
                 "empty the disk of a broker that was away for longer than delete.retention.ms",
             .scenario = "tombstone_compacted_before_copy",
             .cause_in = CausePlace::kNodes},
    .explains = kOfMissingTombstones | Anomalies{Anomaly::kReplicaInvariant},
    .observe = observe_tombstone_compacted_before_copy,
    .needs_node_events = false};

}  // namespace assize::checkers
