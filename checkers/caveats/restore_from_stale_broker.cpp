#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_restore_from_stale_broker(Observation& seen) {
    for (const GroupDelivery::Part* part : seen.parts()) {
        if (!part->wrong_folds.first) continue;
        const WrongFolds::Case& wrong = *part->wrong_folds.first;
        const std::string worker = producer_of(seen.ledger(), wrong.result);
        const std::string& results = part->pipeline->output;
        const std::int64_t host = seen.processes().find(worker).host;
        const Scope scope{.partition = part->partition, .client = worker};
        if (seen.trackers().stale_partition_counts.has_reached(host, results, wrong.restored)) {
            seen.add({Anomaly::kWrongResult}, scope, {wrong.restored, fmt::format("{} restores its state from {}, and asked a broker that did not know the partitions that had been added", worker, results)});
        }
        if (const auto answer = seen.trackers().stale_end_offsets.find(host, results, ledger::kNoEvent, wrong.restored)) {
            seen.add({Anomaly::kWrongResult}, scope, {*answer, fmt::format("{} restored its state up to an end offset of {} from a leader that had been replaced", worker, results)});
        }
    }
}

}  // namespace

const Caveat kRestoreFromStaleBroker{
.info = {.id = "restore-from-stale-broker",
.kind = CaveatKind::kLimit,
.evidence = Evidence::kModelOnly,
.summary = "A worker of a pipeline gets the end offsets or partitions of its results from a broker that is out of date, and restores only a part of its state",
.reference = "ListOffsets and Metadata are answered without a lease; KIP-320",
.versions = "",
.workaround = "store the offsets and leader epochs of the results with the committed offset",
.scenario = "restore_from_stale_broker"},
.explains = {Anomaly::kWrongResult},
.observe = observe_restore_from_stale_broker};

}  // namespace assize::checkers
