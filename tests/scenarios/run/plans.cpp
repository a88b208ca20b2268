#include "tests/scenarios/run/plans.h"

#include <fmt/format.h>

namespace assize::scenarios {

using namespace sim::literals;

namespace {

model::config::Settings hasty_settings() {
    return {
        {"broker.heartbeat.interval.ms", "500"}, {"broker.session.timeout.ms", "2000"},
        {"replica.lag.time.max.ms", "2500"},     {"replica.fetch.wait.max.ms", "200"},
        {"replica.fetch.backoff.ms", "200"},     {"replica.socket.timeout.ms", "2000"},
    };
}

ProducerPlan producer(int number, sim::Duration until) {
    ProducerPlan plan{.name = fmt::format("producer-{}", number),
                      .config = {{"request.timeout.ms", "2000"}, {"delivery.timeout.ms", "10000"}}};
    const sim::Duration gap = 40_ms;
    for (sim::Duration at = gap * number / 2; at < until; at += gap) {
        const auto sent = static_cast<std::int32_t>(plan.sends.size());
        plan.sends.push_back({.at = at,
                              .topic = "orders",
                              .partition = sent % 2,
                              .key = fmt::format("key-{}", sent % 5)});
    }
    return plan;
}

}  // namespace

Plan small_plan(std::uint64_t seed) {
    Plan plan{.scenario = "small", .seed = seed};
    plan.cluster = model::ClusterConfig::separate(3, 3);
    plan.cluster.settings = hasty_settings();
    plan.topics = {{.name = "orders", .partitions = 2, .config = {{"min.insync.replicas", "2"}}}};
    plan.phases = {.warm_up = 1_s, .faults = 4_s, .healing = {.within = 60_s}};
    plan.producers = {producer(1, 5_s), producer(2, 5_s)};
    plan.consumers = {{.name = "consumer-1",
                       .config = {{"auto.offset.reset", "earliest"}},
                       .topics = {"orders"}}};
    return plan;
}

Plan plan_with_group(Commits commits, std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.cluster.settings["offsets.topic.num.partitions"] = "1";
    plan.cluster.settings["group.initial.rebalance.delay.ms"] = "200";
    plan.cluster.settings["group.min.session.timeout.ms"] = "1000";
    ConsumerPlan& first = plan.consumers.front();
    first.config["session.timeout.ms"] = "2000";
    first.config["heartbeat.interval.ms"] = "200";
    first.membership = MembershipPlan{.group = "billing", .commits = commits};
    plan.consumers.push_back(first);
    plan.consumers.back().name = "consumer-2";
    return plan;
}

Plan plan_with_pipeline(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.cluster.settings["offsets.topic.num.partitions"] = "1";
    plan.cluster.settings["transaction.state.log.num.partitions"] = "1";
    plan.cluster.settings["group.initial.rebalance.delay.ms"] = "200";
    plan.cluster.settings["group.min.session.timeout.ms"] = "1000";
    plan.topics.push_back(plan.topics.front());
    plan.topics.back().name = "totals";
    plan.pipelines = {{.name = "accounting",
                       .group = "accounting",
                       .from = {"orders"},
                       .to = "totals",
                       .workers = 2,
                       .transactional_id = "accounting",
                       .records_per_transaction = 10,
                       .consumer_config = {{"auto.offset.reset", "earliest"},
                                           {"isolation.level", "read_committed"},
                                           {"session.timeout.ms", "2000"},
                                           {"heartbeat.interval.ms", "200"}}}};
    return plan;
}

Plan plan_with_transactions(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.cluster.settings["transaction.state.log.num.partitions"] = "1";
    for (ProducerPlan& each : plan.producers) {
        each.transactions = TransactionsPlan{
            .transactional_id = fmt::format("payments-{}", each.name.back()), .records = 10};
    }
    plan.consumers.front().config["isolation.level"] = "read_committed";
    return plan;
}

Plan plan_with_zookeeper(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.cluster = model::ClusterConfig::with_zookeeper(3, 3);
    plan.cluster.settings = hasty_settings();
    std::erase_if(plan.cluster.settings,
                  [](const auto& setting) { return setting.first.starts_with("broker."); });
    plan.cluster.settings["zookeeper.session.timeout.ms"] = "2000";
    plan.cluster.settings["zookeeper.connection.timeout.ms"] = "18000";
    plan.cluster.ensemble.tick_time = 500_ms;
    return plan;
}

FaultPlan fault_at(sim::Duration at, FaultAction action, std::optional<sim::Duration> lasts) {
    return {.action = std::move(action), .begins = AtTime{at}, .lasts = lasts};
}

}  // namespace assize::scenarios
