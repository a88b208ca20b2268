// Limits that are so small that caches, buffers, indexes and epochs run over within a run.

#include <span>
#include <string>

#include "scenarios/generate/swarm/features.h"

namespace assize::scenarios {

namespace {

// Rows for draw_key_values(). The text of a row is also the name of its random stream.

constexpr std::string_view kSmallBrokerLimits[] = {
    "max.incremental.fetch.session.cache.slots=0|1|2",
    "fetch.max.bytes=1024",
    "replica.fetch.max.bytes=1|400",
    "replica.fetch.response.max.bytes=1|400",
    "log.index.size.max.bytes=96|240 log.index.interval.bytes=100",
    "log.cleaner.dedupe.buffer.size=96|240",
    // The logs of the coordinators are compacted. Their segments cannot be smaller than 1 MiB.
    "log.roll.ms=1000|3000 log.cleaner.backoff.ms=300 log.cleaner.min.cleanable.ratio=0.05 "
    "log.cleaner.delete.retention.ms=2000|60000",
    "producer.id.expiration.ms=4000 producer.id.expiration.check.interval.ms=500",
    "transactional.id.expiration.ms=1000|3000 "
    "transaction.remove.expired.transaction.cleanup.interval.ms=500",
    "group.max.size=2",
};
constexpr std::string_view kSmallKraftLimits[] = {"group.consumer.max.size=2"};
constexpr std::string_view kSmallZooKeeperLimits[] = {"zookeeper.max.in.flight.requests=1|2"};
constexpr std::string_view kSmallProducerLimits[] = {
    "batch.size=0|300 buffer.memory=1024|2048",
    "max.request.size=400|1100",
    "max.in.flight.requests.per.connection=1|2",
};
constexpr std::string_view kSmallConsumerLimits[] = {
    "fetch.max.bytes=1|400",
    "max.partition.fetch.bytes=1|400",
    "max.poll.records=1",
};

void set_some_limits(std::span<const std::string_view> rows, const Draws& source,
                     model::config::Settings& config) {
    for (const std::string_view row : rows) {
        Draws draws = source.split(row);
        if (!draws.percent(35)) continue;
        for (const auto& [key, value] : draw_key_values(row, draws)) config[key] = value;
    }
}

}  // namespace

void draw_limits(const Features& features, const Draws& source, Scenario& scenario) {
    ClusterScenario& cluster = scenario.cluster;
    set_some_limits(kSmallBrokerLimits, source, cluster.config);
    set_some_limits(cluster.has_zookeeper() ? kSmallZooKeeperLimits : kSmallKraftLimits, source,
                    cluster.config);
    for (ProducerScenario& each : scenario.producers)
        set_some_limits(kSmallProducerLimits, source, each.config);
    for (ConsumerScenario& each : scenario.consumers)
        set_some_limits(kSmallConsumerLimits, source, each.config);
    for (PipelinePlan& each : scenario.pipelines) {
        set_some_limits(kSmallProducerLimits, source, each.producer_config);
        set_some_limits(kSmallConsumerLimits, source, each.consumer_config);
    }
    if (source.split("metadata").percent(35)) keep_little_metadata(cluster);
    Draws epochs = source.split("epochs");
    if (!features.has_transactions() || !epochs.percent(60)) return;
    // With transaction.version=2 each transaction takes an epoch, before that only failures do.
    const std::int32_t left =
        epochs.number(0, features.old_protocols || features.has_zookeeper() ? 2 : 20);
    cluster.first_producer_epoch = static_cast<std::int16_t>(32766 - left);
}

}  // namespace assize::scenarios
