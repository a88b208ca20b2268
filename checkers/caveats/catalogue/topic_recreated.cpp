#include <algorithm>

#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_topic_recreated(Observation& seen) {
    const auto& logs = seen.ledger().logs().partitions();
    for (const Duplicate& each : seen.duplicates()) {
        const auto [old, created] = std::minmax(each.one.partition, each.other.partition);
        const auto* deletion = created < logs.size() ? logs[old].topic_deletion() : nullptr;
        if (!deletion ||
            seen.ledger().partition_name(old) != seen.ledger().partition_name(created) ||
            old == created)
            continue;
        seen.add(each, {deletion->event,
                        "the topic was deleted and created again, and its new log does not know "
                        "the producer"});
    }
}

}  // namespace

const Caveat kTopicRecreated{
    .info = {.id = "topic-recreated",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "A topic is deleted and created again while a batch is unacknowledged. The "
                        "new log does not know the producer, so the retry of the batch is also "
                        "written to the new topic",
             .reference = "ProducerAppendInfo.checkSequence",
             .versions = "trunk of October 2024",
             .workaround = "stop the producers before a topic is deleted",
             .scenario = "topic_recreated_duplicates"},
    .explains = {Anomaly::kDuplicateWrite},
    .observe = observe_topic_recreated};

}  // namespace assize::checkers
