#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// Record batches have a checksum, but nodes accept high watermarks, offsets and epochs unchecked.
void observe_damaged_node_message(Observation& seen) {
    for (const DamagedMessages::Message& each : seen.trackers().damaged_messages.all()) {
        if (!seen.setup().is_node(each.sender) || !seen.setup().is_node(each.receiver)) continue;
        return seen.add(Anomalies::all(), {}, {each.received_at, to_string(each)});
    }
}

}  // namespace

const Caveat kDamagedNodeMessage{
    .info = {.id = "damaged-node-message",
             .kind = CaveatKind::kOutsideFaultModel,
             .evidence = Evidence::kDocumented,
             .summary = "Bits flip in a message between nodes, in a part that no record batch "
                        "checksum covers. A node then acts on a wrong offset, epoch or id",
             .reference =
                 "Kafka's documentation, Implementation: Record Batch (only batches have a CRC)",
             .versions = "trunk of October 2024",
             .workaround = "use TLS between nodes",
             .scenario = "damaged_node_message"},
    .explains = Anomalies::all().without(
        {Anomaly::kUnexpectedRead, Anomaly::kLocalInvariant, Anomaly::kLateSend}),
    .observe = observe_damaged_node_message,
    .may_be_unscoped = true};

}  // namespace assize::checkers
