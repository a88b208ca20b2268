#include <fmt/format.h>

#include <string>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/nodes.h"
#include "checkers/caveats/matching/stalls.h"
#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

/// Returns true if a broker still has a partition in its cache, although its topic was deleted, and
/// although the broker has registered again since the partition's last update.
bool has_missed_deletion(const History& history, const std::string& broker,
                         const std::string& partition, sim::EventId deleted) {
    const auto& cached = history.last<model::PartitionMetadataCached>(
        history.life_of(broker), [&](const auto& each) { return label_in(*each) == partition; });
    return cached && cached->leader != kLeaderOfDeletedPartition && cached.id < deleted &&
           history.has<model::BrokerRegistered>({.process = broker, .after = cached.id});
}

void observe_broker_misses_topic_deletion(Observation& seen) {
    const History& history = seen.history();
    for (const ProducerSetup& producer : seen.setup().producers) {
        const auto& sent = history.last<model::TransactionMarkersSent>(
            {.after = seen.run().healing().began.value_or(kEndOfRun)},
            [&](const auto& each) { return each->transactional_id == producer.transactional_id; });
        if (!sent) continue;
        const std::string broker(sent.process);
        for (const std::string& partition : names_in(sent->partitions)) {
            const auto deleted =
                seen.run().partition_history().last_deletion_named(topic_of(partition));
            if (!deleted || !has_missed_deletion(history, broker, partition, *deleted)) continue;
            add_stuck_transaction(
                seen, producer.transactional_id,
                {*deleted, fmt::format("{} was not registered when topic {} was deleted, and keeps "
                                       "sending markers to the former leader of {}",
                                       broker, topic_of(partition), partition)});
        }
    }
}

}  // namespace

extern const Caveat kBrokerMissesTopicDeletion{
    .info = {.id = "broker-misses-topic-deletion",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "With ZooKeeper, a topic is deleted while the session of a broker has "
                        "expired. The broker keeps the topic in its metadata cache. As a "
                        "transaction coordinator, it then retries the markers for that topic "
                        "without end, so the producer cannot start another transaction",
             .reference =
                 "ZkMetadataCache.updateMetadata removes only the partitions that a "
                 "request names. TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue "
                 "skips only a partition that is not in the cache",
             .versions = "3.9",
             .workaround = "restart the coordinator",
             .scenario = "broker_misses_topic_deletion"},
    .explains = kStuckClients,
    .observe = observe_broker_misses_topic_deletion,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
