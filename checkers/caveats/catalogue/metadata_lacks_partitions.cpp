#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/properties/order/key_order.h"

namespace assize::checkers {

namespace {

/// Returns true if the producer may have chosen the partition of a send while it had only the
/// incomplete response. A send can wait for metadata, so it counts until it has ended.
bool has_used(const Observation& seen, const UncachedPartitions::Incomplete& response,
              state::SendRef ref) {
    const state::Send& send = seen.ledger().sends().at(ref);
    return seen.ledger().word(send.topic) == response.topic &&
           send.invoked < response.replaced.value_or(kEndOfRun) &&
           (!send.has_ended || send.ended > response.sent);
}

void observe_metadata_lacks_partitions(Observation& seen) {
    const auto& responses = seen.trackers().uncached_partitions.incomplete_responses();
    if (responses.empty()) return;
    for (const PartitionMismatch& moved : find_moved_keys(seen.ledger())) {
        const std::string& producer = seen.ledger().sends().producer_name(moved.other.producer);
        const auto* response = sim::find_where(responses, [&](const auto& each) {
            return each.receiver == seen.processes().find(producer).host &&
                   (has_used(seen, each, moved.one) || has_used(seen, each, moved.other));
        });
        if (!response) continue;
        seen.add(violation_of(moved, seen.ledger()),
                 {response->sent,
                  fmt::format("a broker knew only some partitions of {}, so {} chose other "
                              "partitions for its keys",
                              response->topic, producer)});
    }
}

}  // namespace

const Caveat kMetadataLacksPartitions{
    .info = {.id = "metadata-lacks-partitions",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary =
                 "With ZooKeeper, a new controller tells a restarted broker about the "
                 "partitions of a topic in several steps. In between, the broker reports too "
                 "few partitions, so a producer sends a key to another partition",
             .reference =
                 "KafkaController.onControllerFailover and ZkMetadataCache.getTopicMetadata. "
                 "In one manual run of the example, Kafka 3.9.2 moved keys too. We know of no "
                 "documented guarantee about this cache",
             .versions = "3.9",
             .workaround = "use KRaft, or let the application choose the partition of each record",
             .scenario = "metadata_lacks_partitions"},
    .explains = {Anomaly::kMisplacedWrite},
    .observe = observe_metadata_lacks_partitions,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
