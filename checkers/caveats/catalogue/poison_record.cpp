#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"
#include "checkers/core/advice.h"
#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

/// The errors that a record gets again however often it is sent.
constexpr std::string_view kErrorsOfRecord =
    "INVALID_RECORD MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE";

/// Finds the workers that still abort their transactions at the end, because of a rejected result.
void observe_rejected_results(Observation& seen, const PipelineSetup& pipeline) {
    const state::Ledger& ledger = seen.ledger();
    const auto final_check = seen.run().healing().final_check_began;
    for (const std::string& worker : pipeline.workers) {
        const std::uint32_t producer = ledger.sends().find_producer(worker);
        if (!final_check || producer == state::kNoNumber) continue;
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (send.error == state::kNoNumber || send.ended < *final_check ||
                !names_in(kErrorsOfRecord).contains(ledger.word(send.error)))
                continue;
            add_stuck_client(
                seen, worker,
                {send.ended, fmt::format("{} reads the same input again and again, "
                                         "because its result for {} fails with {}",
                                         worker, pipeline.output, ledger.word(send.error))});
            break;
        }
    }
}

void observe_poison_record(Observation& seen) {
    for (const PipelineSetup& each : seen.setup().pipelines) observe_rejected_results(seen, each);
    const Obstacles& obstacles = seen.run().obstacles();
    for (const Obstacle* each : obstacles.lasting_at(seen.run().now())) {
        if (each->kind == ObstacleKind::kPoisonRecord)
            add_stuck_client(seen, each->process, {each->first, each->cause});
    }
    for (const auto& [event, failed] : obstacles.abandoned_records) {
        seen.add(
            {Anomaly::kSkippedProcessing},
            {.partition = failed.partition,
             .offsets = Range::of(failed.offset),
             .group = failed.group},
            {event, fmt::format("the application could not process the record at offset {} of {}",
                                failed.offset, failed.partition)});
    }
}

}  // namespace

extern const Caveat kPoisonRecord{
    .info = {.id = "poison-record",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary =
                 "The application always fails on one record, or Kafka always rejects its result. "
                 "Kafka delivers that record again until the application moves past it, so the "
                 "group either stops or skips the record",
             .reference = "KafkaConsumer, \"Manual Offset Control\"; KIP-334; max.message.bytes",
             .versions = "all",
             .workaround = "send such a record to a dead-letter topic",
             .setting = {change::kDeadLetters, "used"},
             .scenario = "poison_crash_loop"},
    .explains = kStuckGroup | Anomalies{Anomaly::kSkippedProcessing},
    .observe = observe_poison_record,
    .needs_node_events = false};

}  // namespace assize::checkers
