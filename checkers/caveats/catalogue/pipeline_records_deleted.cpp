#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/positions.h"

namespace assize::checkers {

namespace {

void observe_pipeline_records_deleted(Observation& seen) {
    for (const Incident* each : seen.incidents()) {
        const auto* deletion = deletion_before_reset(*each, seen.run());
        if (!deletion || each->anomaly != GroupAnomaly::kSkipped) continue;
        seen.add(*each,
                 {deletion->event, "the records were deleted before the next member reached them"});
    }
    for (const GroupDelivery::Part* part : seen.parts()) {
        if (!part->wrong_folds.first) continue;
        const std::string worker = producer_of(seen.ledger(), part->wrong_folds.first->result);
        for (const std::string& results : seen.setup().partitions_of(part->pipeline->output)) {
            const Deletion* deletion = seen.run().deletion_of(results, 0);
            if (!deletion || !deletion->is_due ||
                deletion->event > part->wrong_folds.first->restored)
                continue;
            seen.add({Anomaly::kWrongResult}, {.partition = part->partition, .client = worker},
                     {deletion->event, fmt::format("the worker {} restores its state from {}, but "
                                                   "{} deleted records from that partition",
                                                   worker, results, to_string(deletion->limit))});
        }
    }
}

}  // namespace

const Caveat kPipelineRecordsDeleted{
    .info = {.id = "pipeline-records-deleted",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "Retention or DeleteRecords removes a pipeline's inputs or results. Some "
                        "inputs then get no result, or a worker restores an incomplete state",
             .reference = "retention.ms",
             .versions = "4.4",
             .workaround = "keep inputs until they are processed, and keep results for as long as "
                           "workers restore their state from them",
             .scenario = "pipeline_records_deleted"},
    .explains = {Anomaly::kSkippedProcessing, Anomaly::kWrongResult},
    .observe = observe_pipeline_records_deleted};

}  // namespace assize::checkers
