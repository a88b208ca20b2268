#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/losses.h"

namespace assize::checkers {

namespace {

/// Returns true if the broker had records after the deleted segment when it first took a role after
/// `power_loss`. KAFKA-20979 has the same effect, but it hits the active segment.
bool was_rolled_before(sim::EventId power_loss, const Past<model::SegmentDeleted>& deleted,
                       const Observation& seen) {
    const Where between{deleted.process, deleted.subject, power_loss, deleted.id};
    const auto& led = seen.history().first<model::BecameLeader>(between);
    const auto& followed = seen.history().first<model::BecameFollower>(between);
    if (led.id_or_end() < followed.id_or_end()) return deleted->end < led->start_offset.value();
    return followed && deleted->end < followed->log_end.value();
}

void add_deleted_records(Observation& seen, const std::string& partition, Range offsets,
                         const Cause& cause) {
    seen.add({Anomaly::kReplicaInvariant}, {.partition = partition, .offsets = offsets}, cause);
    if (!seen.wants(kOfMissingTombstones)) return;
    const state::RecordIndex& records = seen.ledger().record_index();
    const std::uint32_t number = seen.ledger().find_partition(partition);
    if (number == state::kNoNumber) return;
    for (std::int64_t offset = offsets.begin; offset < offsets.end; ++offset) {
        const state::SendRef send = records.offsets(number).get(offset).send;
        if (!send.known()) continue;
        records.for_each_location(send, [&](const state::RecordLocation& each) {
            if (each.partition == number && each.offset == offset)
                add_missing_record(seen, send, each, cause);
        });
    }
    seen.add({Anomaly::kPollSkip, Anomaly::kSkippedProcessing},
             {.partition = partition, .offsets = offsets}, cause);
}

void observe_rolled_index_not_synced(Observation& seen) {
    for (const auto& deleted : seen.history().all<model::SegmentDeleted>()) {
        if (deleted->largest_timestamp_ms != 0) continue;
        const auto host = seen.processes().find(deleted.process).host;
        const auto& power_loss = seen.history().last<sim::HostLostPower>(
            {.before = deleted.id}, [&](const auto& each) { return each->host == host; });
        if (!power_loss || !was_rolled_before(power_loss.id, deleted, seen)) continue;
        add_deleted_records(
            seen, deleted.subject, {deleted->base, deleted->end},
            {power_loss.id,
             fmt::format("after a power loss, {} took a rolled segment of {} to be from 1970, and "
                         "deleted the offsets below {}",
                         deleted.process, deleted.subject, deleted->end),
             {{deleted.id, "deletes the segment"}}});
    }
}

}  // namespace

extern const Caveat kRolledIndexNotSynced{
    .info = {.id = "rolled-index-not-synced",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A broker does not sync the time index of a segment that it rolls, if all "
                        "its records are synced already. After a power loss, that index ends with "
                        "zeros, so retention deletes the segment at once",
             .reference = "UnifiedLog.roll; docs/findings/rolled-index-not-synced.md; KAFKA-10207 "
                          "reports the effect, but not this cause",
             .versions = "4.4.0",
             .affected = {{4, 4}, {4, 4}},
             .workaround = "after a power loss, delete the index files of the broker before it "
                           "starts",
             .scenario = "docs/findings/hunts/rolled_index_not_synced.toml",
             .needs_real_nodes = true,
             .cause_in = CausePlace::kNodes},
    .explains = kOfMissingTombstones | Anomalies{Anomaly::kReplicaInvariant},
    .observe = observe_rolled_index_not_synced,
    .needs_node_events = false};

}  // namespace assize::checkers
