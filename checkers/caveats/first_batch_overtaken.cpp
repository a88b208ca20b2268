#include "checkers/attribution/producer_state.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_first_batch_overtaken(Observation& seen) {
    add_overtaking(
        seen, NoState::kFirstBatch,
        "the log had no batch of the producer, and took a later batch before an earlier one");
}

}  // namespace

const Caveat kFirstBatchOvertaken{
    .info = {.id = "first-batch-overtaken",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kDocumented,
             .summary = "A log accepts any first sequence number of a producer, so a later batch "
                        "can overtake the first one, which is then written out of order or fails",
             .reference = "KAFKA-15591; ProducerAppendInfo.checkSequence",
             .versions = "2.5 to 4.4; the fix on trunk covers only logs that never had a record",
             .workaround = "max.in.flight.requests.per.connection=1",
             .scenario = "first_batch_overtaken"},
    .explains = {Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite},
    .observe = observe_first_batch_overtaken};

}  // namespace assize::checkers
