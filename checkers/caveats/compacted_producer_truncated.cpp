#include "checkers/attribution/producer_state.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_compacted_producer_truncated(Observation& seen) {
    add_overtaking(seen, NoState::kTruncated,
                   "compaction had kept only the last batch of the producer, that was truncated, "
                   "and the log took a later batch before an earlier one");
}

}  // namespace

const Caveat kCompactedProducerTruncated{
    .info =
        {.id = "compacted-producer-truncated",
         .kind = CaveatKind::kLimit,
         .evidence = Evidence::kReproduced,
         .summary = "A log is compacted within one request timeout, and the only batch that it "
                    "keeps of a producer is truncated, so the log accepts any sequence number next "
                    "and reorders records",
         .reference =
             "Cleaner.cleanInto; ProducerAppendInfo.checkSequence; only the part of the nodes was "
             "reproduced, with internal.segment.bytes=200 and a cleaner that runs every 200 ms",
         .versions = "4.4.0",
         .workaround = "max.in.flight.requests.per.connection=1",
         .scenario = "compacted_producer_truncated",
         .cause_in = CausePlace::kBoth,
         .client_does = "sends a batch that was refused as out of order again in a new epoch"},
    .explains = {Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite},
    .observe = observe_compacted_producer_truncated};

}  // namespace assize::checkers
