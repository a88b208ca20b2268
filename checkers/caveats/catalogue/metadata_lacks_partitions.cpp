#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/properties/order/key_order.h"

namespace assize::checkers {

namespace {

/// Returns true if the producer may have chosen a partition for the key of `moved` while it had
/// only the incomplete response. A send can wait for metadata, so it counts until it has ended.
bool has_used(const Observation& seen, const UncachedPartitions::Incomplete& response,
              const PartitionMismatch& moved) {
    const state::Sends& sends = seen.ledger().sends();
    const state::Send& last = sends.at(moved.other);
    if (seen.ledger().word(last.topic) != response.topic) return false;
    return std::ranges::any_of(sends.of(moved.other.producer), [&](const state::Send& each) {
        return each.key == last.key && each.topic == last.topic &&
               each.incarnation == last.incarnation && each.invoked <= last.invoked &&
               each.invoked < response.replaced.value_or(kEndOfRun) &&
               (!each.has_ended || each.ended > response.sent);
    });
}

void observe_metadata_lacks_partitions(Observation& seen) {
    const auto& responses = seen.trackers().uncached_partitions.incomplete_responses();
    if (responses.empty()) return;
    for (const PartitionMismatch& moved : find_moved_keys(seen.ledger())) {
        const std::string& producer = seen.ledger().sends().producer_name(moved.other.producer);
        const auto* response = sim::find_where(responses, [&](const auto& each) {
            return each.receiver == seen.processes().find(producer).host &&
                   has_used(seen, each, moved);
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
                 "Kafka 3.9.2 also moves keys in the example. We know of no documented guarantee "
                 "about this cache",
             .versions = "3.9",
             .workaround = "use KRaft, or let the application choose the partition of each record",
             .scenario = "metadata_lacks_partitions"},
    .explains = {Anomaly::kMisplacedWrite},
    .observe = observe_metadata_lacks_partitions,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
