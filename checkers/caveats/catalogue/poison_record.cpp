#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

void observe_poison_record(Observation& seen) {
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

const Caveat kPoisonRecord{
    .info =
        {.id = "poison-record",
         .kind = CaveatKind::kLimit,
         .evidence = Evidence::kDocumented,
         .summary =
             "The application always fails on one record. Kafka delivers that record again until "
             "the application moves past it, so the group either stops or skips the record",
         .reference = "KafkaConsumer, \"Manual Offset Control\"; KIP-334",
         .versions = "all",
         .workaround = "send such a record to a dead-letter topic",
         .setting = {"dead-letter topic", "used"},
         .scenario = "poison_crash_loop"},
    .explains = kStuckGroup | Anomalies{Anomaly::kSkippedProcessing},
    .observe = observe_poison_record,
    .needs_node_events = false};

}  // namespace assize::checkers
