#include <algorithm>
#include <string>
#include <string_view>

#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr std::string_view kInput = "orders";
constexpr std::string_view kOutput = "totals";
/// Clients discover new partitions after this many milliseconds. Kafka's default is five minutes.
constexpr std::string_view kMetadataAge = "1000";

// --- Topics.

void compact(const Features& features, Draws draws, model::config::Settings& config) {
    config["cleanup.policy"] = features.retention ? "compact,delete" : "compact";
    config["segment.ms"] = draws.one_of<std::string>({"300", "800"});
    config["min.cleanable.dirty.ratio"] = "0.05";
    // The value 600000 is longer than the run, so a broker must keep every tombstone. Only with
    // such a long value can every tombstone that is removed too early be detected.
    config["delete.retention.ms"] = draws.one_of<std::string>({"300", "1000", "8000", "600000"});
}

// Sets small segments and a short retention. A batch must fit into a segment, so producer_config()
// also limits `batch.size` in such runs.
void retain_little(Draws draws, model::config::Settings& config) {
    config["internal.segment.bytes"] = "4096";
    if (draws.percent(70)) config["retention.bytes"] = draws.one_of<std::string>({"4096", "12288"});
    if (draws.percent(30)) config["retention.ms"] = "2000";
}

TopicPlan draw_topic(std::string_view name, const Features& features, Draws& draws,
                     std::int32_t brokers) {
    TopicPlan topic{.name = std::string(name), .partitions = draws.one_of({1, 1, 2, 2, 3})};
    std::int32_t minimum = 2;
    if (features.unsafe_cluster) {
        topic.replication_factor = draws.one_of<std::int16_t>({2, 2, 3, 3, 3});
        minimum = draws.number(1, topic.replication_factor);
    } else if (brokers > 3 && draws.percent(20)) {
        topic.replication_factor = 4;
        minimum = draws.one_of({2, 3});
    }
    topic.config["min.insync.replicas"] = std::to_string(minimum);
    if (features.compaction) compact(features, draws.split("compaction"), topic.config);
    // Give the pipeline's output topic a short retention less often than the input topic. The
    // pipeline's workers restore their state from the output, and cannot if it has been deleted.
    if (features.retention && (name == kInput || draws.split("results").percent(30))) {
        retain_little(draws.split("retention"), topic.config);
    }
    // Occasionally set a size limit that makes producers split batches of more than three records.
    if (draws.percent(4)) topic.config["max.message.bytes"] = "500";
    return topic;
}

// --- Producers.

void draw_acks(Draws& draws, model::config::Settings& config) {
    config["enable.idempotence"] = "false";
    config["acks"] = draws.one_of<std::string>({"all", "all", "1", "1", "0"});
    if (draws.percent(20)) config["retries"] = "0";
    config["max.in.flight.requests.per.connection"] = draws.one_of<std::string>({"1", "5"});
}

model::config::Settings producer_config(const Features& features, Draws& draws) {
    const std::int32_t request = draws.one_of({500, 1000, 1500});
    model::config::Settings config{
        {"request.timeout.ms", std::to_string(request)},
        {"delivery.timeout.ms", std::to_string(request + draws.one_of({1000, 3000, 6000}))},
        {"linger.ms", draws.one_of<std::string>({"0", "5", "50"})},
        {"max.block.ms", "4000"},
        {"metadata.max.age.ms", std::string(kMetadataAge)}};
    if (features.retention || features.compaction) config["batch.size"] = "1024";
    return config;
}

/// Draws the keys and tombstones for a compacted topic. With many keys, a tombstone remains the
/// last record of its key for a longer time.
void draw_compacted_keys(Draws draws, ProducerScenario& producer) {
    producer.keys = draws.one_of({4, 20, 50});
    producer.tombstones = sim::Chance::percent(draws.one_of({0u, 10u, 30u, 50u}));
}

void add_producers(const Features& features, Draws draws, Scenario& scenario) {
    // Use fewer producers with a pipeline, because the pipeline writes each record a second time.
    const std::int32_t tables = features.pipeline ? 1 : draws.one_of({1, 1, 2});
    for (std::int32_t i = 0; i < tables; ++i) {
        ProducerScenario producer{.count = draws.one_of({1, 1, 2}),
                                  .topic = std::string(kInput),
                                  .rate = draws.one_of<std::int64_t>({3, 5, 10}),
                                  .keys = draws.one_of({0, 3, 20}),
                                  .config = producer_config(features, draws)};
        if (features.unsafe_clients) draw_acks(draws, producer.config);
        if (draws.percent(15)) producer.resend = ResendPlan{.after = 200_ms, .times = 2};
        scenario.producers.push_back(std::move(producer));
    }
}

void add_transactional_producers(const Features& features, Draws draws, Scenario& scenario) {
    ProducerScenario producer{.count = draws.one_of({1, 1, 2}),
                              .topic = std::string(kInput),
                              .rate = draws.one_of<std::int64_t>({5, 10}),
                              .keys = draws.one_of({4, 20}),
                              .config = producer_config(features, draws),
                              .transactional_id = "payments",
                              .records_per_transaction = draws.one_of({2, 5, 10}),
                              .abort_ratio = sim::Chance::percent(draws.one_of({0u, 20u, 50u}))};
    if (draws.percent(30)) producer.config["transaction.timeout.ms"] = "2000";
    scenario.producers.push_back(producer);
    if (!draws.percent(20)) return;
    // Start a second producer with the same transactional id, which fences the first producer.
    producer.starts = draws.duration(500_ms, 2500_ms);
    scenario.producers.push_back(std::move(producer));
}

// --- Consumers.

model::config::Settings consumer_config(const Features& features, Draws& draws) {
    model::config::Settings config{
        {"request.timeout.ms", draws.one_of<std::string>({"1000", "2000"})},
        {"fetch.max.wait.ms", "400"},
        {"metadata.max.age.ms", std::string(kMetadataAge)}};
    const std::uint32_t committed = features.has_transactions() ? 70 : 10;
    if (draws.percent(committed)) config["isolation.level"] = "read_committed";
    if (draws.percent(20)) config["max.poll.records"] = "5";
    if (draws.percent(30)) config["client.rack"] = "a";
    return config;
}

void add_readers(const Features& features, Draws draws, Scenario& scenario) {
    if (features.groups && draws.percent(50)) return;
    scenario.consumers.push_back(
        {.topics = {std::string(kInput)}, .config = consumer_config(features, draws)});
}

void draw_protocol(const Features& features, Draws& draws, model::config::Settings& config) {
    if (!features.has_zookeeper() && draws.percent(40)) {
        config["group.protocol"] = "consumer";
        return;
    }
    config["partition.assignment.strategy"] = draws.one_of<std::string>(
        {"range", "sticky", "sticky", "cooperative-sticky", "roundrobin"});
    config["session.timeout.ms"] = draws.one_of<std::string>({"1000", "2000"});
    config["heartbeat.interval.ms"] = "300";
}

void add_group(const Features& features, Draws draws, Scenario& scenario) {
    ConsumerScenario members{
        .count = draws.one_of({2, 2, 3}),
        .group = "billing",
        .topics = {std::string(kInput)},
        .commits = draws.one_of({Commits::kBefore, Commits::kAfter, Commits::kAfter,
                                 Commits::kAsync, Commits::kAuto, Commits::kAuto}),
        .processing = draws.one_of({0_ms, 1_ms, 10_ms}),
        .config = consumer_config(features, draws)};
    draw_protocol(features, draws, members.config);
    if (members.commits == Commits::kAuto) {
        members.config["auto.commit.interval.ms"] = draws.one_of<std::string>({"200", "1000"});
    }
    if (draws.percent(20)) members.config["group.instance.id"] = "worker";
    if (draws.percent(30)) {
        members.config["max.poll.interval.ms"] = draws.one_of<std::string>({"1200", "3000"});
    }
    scenario.consumers.push_back(members);
    if (!draws.percent(30)) return;
    members.count = 1;
    // The join and leave times below are early enough to fit into even the shortest faults phase
    // (kShortestFaultsOfSwarm).
    members.joins = {draws.duration(500_ms, 1500_ms)};
    members.config.erase("group.instance.id");
    if (draws.percent(50))
        members.leaves = {members.joins.front() + draws.duration(500_ms, 1400_ms)};
    scenario.consumers.push_back(std::move(members));
}

void add_pipeline(const Features& features, Draws draws, Scenario& scenario) {
    PipelinePlan pipeline{.name = "accounting",
                          .group = "accounting",
                          .from = {std::string(kInput)},
                          .to = std::string(kOutput),
                          .workers = draws.one_of({1, 2, 2}),
                          .transactional_id = "accounting",
                          .records_per_transaction = draws.one_of({5, 20}),
                          .abort_ratio = sim::Chance::percent(draws.one_of({0u, 0u, 10u})),
                          .consumer_config = {{"request.timeout.ms", "1500"},
                                              {"metadata.max.age.ms", std::string(kMetadataAge)}},
                          .producer_config = {{"request.timeout.ms", "1000"},
                                              {"delivery.timeout.ms", "4000"},
                                              {"max.block.ms", "4000"}}};
    draw_protocol(features, draws, pipeline.consumer_config);
    if (features.retention || features.compaction) pipeline.producer_config["batch.size"] = "1024";
    if (draws.percent(30)) pipeline.dropped_keys = sim::Chance::percent(draws.one_of({50u, 80u}));
    scenario.pipelines.push_back(std::move(pipeline));
}

/// Makes the applications about as slow as their input. They are then in the middle of a poll's
/// records when a rebalance or a fault happens, but they can still catch up after the faults.
void slow_down_applications(Draws draws, Scenario& scenario) {
    std::int64_t rate = 0;
    for (const ProducerScenario& each : scenario.producers) rate += *each.rate * each.count;
    // Five records take less time than the shortest max.poll.interval.ms.
    const sim::Duration time = std::min(150_ms, 1_ms * (draws.number(400, 1000) / rate));
    for (ConsumerScenario& each : scenario.consumers) {
        if (!each.group) continue;
        each.processing = time;
        each.config["max.poll.records"] = "5";
    }
    for (PipelinePlan& each : scenario.pipelines) {
        each.processing = time;
        each.consumer_config["max.poll.records"] = "5";
    }
}

}  // namespace

void draw_workload(const Features& features, const Draws& source, Scenario& scenario) {
    Draws topics = source.split("topics");
    const std::int32_t brokers = scenario.cluster.brokers;
    scenario.topics.push_back(draw_topic(kInput, features, topics, brokers));
    if (features.pipeline) {
        scenario.topics.push_back(draw_topic(kOutput, features, topics, brokers));
    }
    const bool only_transactions = features.transactions && topics.percent(60);
    if (!only_transactions) add_producers(features, source.split("producers"), scenario);
    if (features.transactions) {
        add_transactional_producers(features, source.split("transactions"), scenario);
    }
    if (features.compaction) {
        for (ProducerScenario& each : scenario.producers)
            draw_compacted_keys(source.split("keys"), each);
    }
    add_readers(features, source.split("readers"), scenario);
    if (features.groups) add_group(features, source.split("group"), scenario);
    if (features.has_zookeeper() && source.split("offsets").percent(15)) {
        for (ConsumerScenario& each : scenario.consumers) {
            if (each.group) each.config["offsets.storage"] = "zookeeper";
        }
    }
    if (features.pipeline) add_pipeline(features, source.split("pipeline"), scenario);
    if (features.slow_applications) slow_down_applications(source.split("slow"), scenario);
    if (!features.unsafe_clients || !source.split("commits").percent(30)) return;
    for (ConsumerScenario& each : scenario.consumers) {
        if (each.group) each.commit_leader_epoch = false;
    }
    for (PipelinePlan& each : scenario.pipelines) each.commit_leader_epoch = false;
}

}  // namespace assize::scenarios
