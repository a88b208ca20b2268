#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_metadata_lacks_partitions(Observation& seen) {
    for (const auto& [key, response] : seen.trackers().incomplete_topics.responses()) {
        const auto& [host, topic] = key;
        for (const ProducerSetup& producer : seen.setup().producers) {
            if (seen.processes().find(producer.name).host != host) continue;
            const Cause cause{response,
                              fmt::format("a broker knew only some partitions of {}, so {} chose "
                                          "other partitions for its keys",
                                          topic, producer.name)};
            for (const std::string& partition : seen.setup().partitions_of(topic)) {
                seen.add({Anomaly::kMisplacedWrite},
                         {.partition = partition, .client = producer.name}, cause);
            }
        }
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
                 "We know of no documented guarantee about this cache",
             .versions = "3.9",
             .workaround = "use KRaft, or let the application choose the partition of each record",
             .scenario = "metadata_lacks_partitions"},
    .explains = {Anomaly::kMisplacedWrite},
    .observe = observe_metadata_lacks_partitions,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
