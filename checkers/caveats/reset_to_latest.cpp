#include "checkers/attribution/losses.h"
#include "checkers/attribution/positions.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void add_resets_of_consumers(Observation& seen, const std::string& text) {
    const ledger::Ledger& ledger = seen.ledger();
    for (const ledger::ReadSpan& read_span : ledger.read_spans().all()) {
        if (!resets_to_latest(seen, &read_span)) continue;
        for (const ledger::ReadSpan::Turn& turn : read_span.turns) {
            if (turn.reason != model::PositionReason::kReset) continue;
            seen.add({Anomaly::kPollSkip},
                     {.partition = ledger.partition_name(read_span.partition),
                      .offsets = {0, turn.position},
                      .client = ledger.read_spans().reader_name(read_span.reader)},
                     {turn.event, text}, turn.event);
        }
    }
}

void observe_reset_to_latest(Observation& seen) {
    const std::string out_of_range =
        "the position was out of range, and auto.offset.reset=latest goes to the end";
    add_resets_of_consumers(seen, out_of_range);
    for (const Incident* each : seen.incidents()) {
        if (!resets_to_latest(seen, each->other)) continue;
        if (each->kind == CauseKind::kOutOfRange) seen.add(*each, {each->began, out_of_range});
        if (each->kind != CauseKind::kNoCommittedOffset) continue;
        const std::string log =
            seen.run().offsets_partition_of(seen.ledger().group_name(each->group));
        if (each->written && !is_taken_by_loss(seen, log, each->written->written_at,
                                               each->written->coordinator_epoch))
            continue;
        seen.add(
            *each,
            {each->began,
             "the group had no committed offset, and auto.offset.reset=latest begins at the end"});
    }
}

}  // namespace

const Caveat kResetToLatest{
    .info = {.id = "reset-to-latest",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A consumer with auto.offset.reset=latest has no valid offset and begins "
                        "at the end of the log, so it skips records",
             .reference = "auto.offset.reset",
             .versions = "trunk of October 2024",
             .workaround = "set auto.offset.reset=earliest",
             .scenario = "reset_to_latest"},
    .explains = {Anomaly::kPollSkip, Anomaly::kSkippedProcessing},
    .observe = observe_reset_to_latest};

}  // namespace assize::checkers
