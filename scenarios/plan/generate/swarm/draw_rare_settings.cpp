// This file draws unusual settings, unusual application behaviour and small limits. Each setting or
// limit is a row in one of the tables below.

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "model/config/words.h"
#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using model::config::Settings;

// Each string in the tables below lists settings and their possible values, separated by "|" (see
// draw_key_values()). The values are chosen so that they take effect before a run ends.

/// The settings that can be changed while a broker is running.
constexpr std::string_view kRareDynamicKeys[] = {
    "log.cleaner.threads=2",
    "log.segment.delete.delay.ms=0|500",
    "num.replica.fetchers=1|2",
};
constexpr std::string_view kRareBrokerKeys[] = {
    "auto.leader.rebalance.enable=false",
    "connections.max.idle.ms=3000",
    "controlled.shutdown.enable=false",
    "log.flush.scheduler.interval.ms=2000",
    "log.flush.start.offset.checkpoint.interval.ms=1000",
    "replica.fetch.backoff.ms=100",
    "replica.fetch.min.bytes=500",
};
constexpr std::string_view kRareKraftKeys[] = {
    "controller.quorum.append.linger.ms=0|100",       "group.consumer.assignment.interval.ms=0",
    "group.consumer.regex.refresh.interval.ms=10000", "log.dir.failure.timeout.ms=1000",
    "metadata.log.max.snapshot.interval.ms=3000",     "unclean.leader.election.interval.ms=1000",
};
constexpr std::string_view kRareTopicKeys[] = {
    "compression.type=uncompressed|gzip|snappy|lz4|zstd",
    "flush.messages=1|10",
    "index.interval.bytes=1|200",
    "max.compaction.lag.ms=2000",
    "message.timestamp.type=LogAppendTime",
    "min.compaction.lag.ms=500",
    "segment.jitter.ms=200",
    "segment.ms=2000",
};
constexpr std::string_view kRareClientKeys[] = {
    "connections.max.idle.ms=1000",
    "metadata.recovery.rebootstrap.trigger.ms=2000",
    "metadata.recovery.strategy=none|rebootstrap",
    "socket.connection.setup.timeout.ms=500",
};
constexpr std::string_view kRareProducerKeys[] = {
    "compression.type=gzip|snappy|lz4|zstd",
    "partitioner.adaptive.partitioning.enable=false",
    "partitioner.availability.timeout.ms=300",
};
constexpr std::string_view kRareConsumerKeys[] = {
    "auto.offset.reset=latest|latest|by_duration:PT1H|by_duration:PT10S",
    "default.api.timeout.ms=3000",
    "fetch.min.bytes=500",
};

/// Pairs of a topic setting and the broker setting that provides its default.
constexpr std::pair<const char*, const char*> kInheritedKeys[] = {
    {"delete.retention.ms", "log.cleaner.delete.retention.ms"},
    {"min.insync.replicas", "min.insync.replicas"},
    {"retention.bytes", "log.retention.bytes"},
    {"retention.ms", "log.retention.ms"},
};

/// Draws one value for each key in a row such as "batch.size=0|300 buffer.memory=1024". A value
/// that is listed several times is drawn more often.
Settings draw_key_values(std::string_view row, Draws& draws) {
    Settings drawn;
    for (const std::string_view setting : model::config::Words(row, ' ')) {
        const std::size_t equals = setting.find('=');
        std::vector<std::string> values;
        for (const auto each : model::config::Words(setting.substr(equals + 1), '|'))
            values.emplace_back(each);
        drawn.emplace(setting.substr(0, equals), draws.in_any_order(values).front());
    }
    return drawn;
}

/// Picks some of the `rows` at random, draws values for their settings, and adds these to `config`.
/// Keys that are already set keep their values, because other random choices depend on them.
void set_rare_keys(std::span<const std::string_view> rows, Draws& draws, Settings& config) {
    for (const std::string_view row : rows) {
        if (draws.percent(15)) config.merge(draw_key_values(row, draws));
    }
}

Settings draw_one_rare_key(std::span<const std::string_view> rows, Draws& draws) {
    const std::vector<std::string_view> all(rows.begin(), rows.end());
    return draw_key_values(draws.in_any_order(all).front(), draws);
}

void vary_cluster(Draws draws, ClusterScenario& cluster) {
    set_rare_keys(kRareDynamicKeys, draws, cluster.config);
    set_rare_keys(kRareBrokerKeys, draws, cluster.config);
    // With replica.fetch.min.bytes, a follower's fetch of a small write waits for the full
    // replica.fetch.wait.max.ms. If replica.fetch.max.bytes is also 1, each fetch returns only one
    // batch. So keep the wait short. Otherwise followers could not keep up with a pipeline, or with
    // five members that each commit every 200 ms.
    // Source: Kafka, DelayedFetch.tryComplete.
    if (cluster.config.contains("replica.fetch.min.bytes")) {
        cluster.config["replica.fetch.wait.max.ms"] = "25";
    }
    if (!cluster.has_zookeeper()) set_rare_keys(kRareKraftKeys, draws, cluster.config);
    if (draws.percent(10)) cluster.start_up = draws.duration(50_ms, 300_ms);
}

void vary_producer(Draws& draws, ProducerScenario& producer) {
    set_rare_keys(kRareClientKeys, draws, producer.config);
    set_rare_keys(kRareProducerKeys, draws, producer.config);
    if (!draws.percent(15)) return;
    // Stay below one hour in the future, because brokers reject later timestamps.
    const std::vector<RecordTimestamp> offsets{
        {.distance = -7200_s}, {.distance = -1_s}, {}, {.distance = 1800_s}};
    producer.timestamps = draws.some_of(offsets, 40);
}

void vary_consumer(Draws& draws, ConsumerScenario& consumer) {
    set_rare_keys(kRareClientKeys, draws, consumer.config);
    set_rare_keys(kRareConsumerKeys, draws, consumer.config);
    // A fetch that returns less than fetch.min.bytes waits for the full fetch.max.wait.ms. Keep
    // that wait short, because the consumer would otherwise fall behind.
    if (consumer.config.contains("fetch.min.bytes")) consumer.config["fetch.max.wait.ms"] = "25";
    if (!consumer.group) return;
    if (draws.percent(15)) consumer.concurrent = true;
    if (format::has_consumer_protocol(consumer) && draws.percent(40)) {
        consumer.config["group.remote.assignor"] = draws.one_of({"range", "range", "uniform"});
    }
}

/// Adds a second topic. The groups and pipelines subscribe to both topics, by name or by pattern.
/// In some runs, one member subscribes only to the first topic.
void add_second_topic(Draws draws, Scenario& scenario) {
    const std::string first = scenario.topics.front().name;
    const TopicPlan topic{.name = "returns",
                          .partitions = draws.number(1, 3),
                          .config = {{"min.insync.replicas", "2"}}};
    scenario.topics.push_back(topic);
    scenario.producers.push_back(
        {.topic = topic.name, .rate = 1, .config = scenario.producers.front().config});
    // The new records have no keys, so a compacted topic would reject their outputs.
    for (PipelinePlan& each : scenario.pipelines) {
        if (!scenario.topics.front().config.contains("cleanup.policy"))
            each.from.push_back(topic.name);
    }
    std::vector<ConsumerScenario> others;
    for (ConsumerScenario& each : scenario.consumers) {
        if (!each.group) continue;
        if (each.count > 1 && draws.percent(50)) {
            each.count -= 1;
            others.push_back(each);
            others.back().count = 1;
            others.back().config.erase("group.instance.id");
        }
        each.topics = {first, topic.name};
        if (!draws.percent(40)) continue;
        each.topics.clear();
        each.pattern = first + "|" + topic.name;
    }
    scenario.consumers.insert(scenario.consumers.end(), others.begin(), others.end());
}

// --- Limits that are so small that caches, buffers, indexes and epochs overflow within one run.

// Each string in the tables below lists settings and their possible values (see draw_key_values()).
// The string also names its own random stream, so editing it changes the values that are drawn.

constexpr std::string_view kSmallBrokerLimits[] = {
    "max.incremental.fetch.session.cache.slots=0|1|2",
    "fetch.max.bytes=1024",
    "replica.fetch.max.bytes=1|400",
    "replica.fetch.response.max.bytes=1|400",
    "log.index.size.max.bytes=96|240 log.index.interval.bytes=100",
    "log.cleaner.dedupe.buffer.size=96|240",
    // The next settings make compaction run on the coordinators' logs. Compaction needs closed
    // segments, but the segment size of these logs cannot be below 1 MiB. So log.roll.ms closes the
    // segments by time instead.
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

void draw_member_with_other_protocol(Draws draws, Scenario& scenario) {
    const auto in_group = [](const ConsumerScenario& each) { return each.group.has_value(); };
    ConsumerScenario member = *std::ranges::find_if(scenario.consumers, in_group);
    for (const char* key : {"group.instance.id", "partition.assignment.strategy",
                            "session.timeout.ms", "heartbeat.interval.ms"}) {
        member.config.erase(key);
    }
    if (member.config.erase("group.protocol") == 0) {
        member.config["group.protocol"] = "consumer";
    } else {
        member.config["partition.assignment.strategy"] =
            draws.one_of({"range", "cooperative-sticky"});
        member.config["session.timeout.ms"] = "2000";
        member.config["heartbeat.interval.ms"] = "300";
    }
    const sim::Duration half = scenario.phases.faults / 2 - 10_ms;
    member.count = 1;
    member.joins = {draws.duration(0_s, half)};
    member.leaves.clear();
    if (draws.percent(70)) member.leaves = {member.joins.front() + draws.duration(500_ms, half)};
    scenario.consumers.push_back(std::move(member));
    if (!draws.percent(15)) return;
    scenario.cluster.config["group.consumer.migration.policy"] =
        draws.one_of({"upgrade", "downgrade", "disabled"});
}

Settings draw_topic_change(Draws& draws) {
    return draw_one_rare_key(kRareTopicKeys, draws);
}

Settings draw_broker_change(Draws& draws) {
    return draw_one_rare_key(kRareDynamicKeys, draws);
}

void draw_defaults(Draws draws, Scenario& scenario) {
    Settings& topic = scenario.topics.front().config;
    for (const auto& [own, inherited] : kInheritedKeys) {
        const auto key = topic.find(own);
        if (key == topic.end() || !draws.percent(50)) continue;
        scenario.cluster.config[inherited] = key->second;
        topic.erase(key);
    }
    for (ProducerScenario& each : scenario.producers) {
        each.config.erase("metadata.max.age.ms");
        if (!each.transactional_id) each.config.erase("delivery.timeout.ms");
    }
}

void draw_rare_settings(const Features& features, const Draws& source, Scenario& scenario) {
    Draws draws = source.split("clients");
    if (features.groups && !features.has_zookeeper() && draws.percent(25)) {
        draw_member_with_other_protocol(source.split("migration"), scenario);
    }
    // Runs with security get no second topic, because the ACLs cover only the first topic.
    if (features.has_groups() && !features.security && draws.percent(30)) {
        add_second_topic(source.split("second topic"), scenario);
    }
    if (features.security && draws.percent(30)) {
        scenario.cluster.config["ssl.principal.mapping.rules"] = "RULE:^CN=(.*)$/$1/L,DEFAULT";
    }
    vary_cluster(source.split("cluster"), scenario.cluster);
    for (TopicPlan& topic : scenario.topics) set_rare_keys(kRareTopicKeys, draws, topic.config);
    for (ProducerScenario& producer : scenario.producers) vary_producer(draws, producer);
    for (ConsumerScenario& consumer : scenario.consumers) vary_consumer(draws, consumer);
}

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
    // Start the producer epoch close to its maximum, so that it overflows during the run. With
    // transaction.version=2, every transaction increments the epoch. With older versions, only
    // failures increment it, so the epoch must start even closer to the maximum.
    const std::int32_t left =
        epochs.number(0, features.old_protocols || features.has_zookeeper() ? 2 : 20);
    cluster.first_producer_epoch = static_cast<std::int16_t>(32766 - left);
}

}  // namespace assize::scenarios
