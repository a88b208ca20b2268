#include "scenarios/plan/generate/swarm/long_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "scenarios/plan/generate/random_faults.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using model::config::Settings;
using sim::Duration;

constexpr const char* kTopic = "orders";
/// This topic is written only before the first check, so its logs are idle during most faults.
constexpr const char* kIdleTopic = "archive";

/// A stretch of work without faults, and then a burst. Times count from the faults phase.
struct Cycle {
    Duration work;
    Duration burst;
    Duration last_send;
    Duration quiet;  // All faults have ended.

    Duration check() const { return quiet + 8_s; }
    /// By this time, a transaction of the burst has timed out, and a check has seen its marker.
    Duration end() const { return quiet + 20_s; }
};

std::vector<Cycle> draw_cycles(Duration length, Draws draws) {
    std::vector<Cycle> cycles;
    for (Duration at = 0_s; at < length; at = cycles.back().end()) {
        const Duration burst = at + draws.duration(10_s, 20_s);
        const Duration quiet = burst + draws.duration(20_s, 35_s);
        cycles.push_back({at, burst, quiet - draws.duration(0_s, 15_s), quiet});
    }
    return cycles;
}

/// Uses only public settings, so that a failure can also happen to a user.
void draw_cluster_of_long_run(Draws draws, ClusterScenario& cluster) {
    const auto any = [&](std::initializer_list<const char*> values) {
        return std::string(draws.one_of(values));
    };
    cluster.roles = Layout::kCombined;
    cluster.config = {// With these timeouts, the cluster recovers within a quiet stretch.
                      {"broker.session.timeout.ms", any({"5000", "9000"})},
                      {"replica.lag.time.max.ms", any({"4000", "10000"})},
                      {"replica.socket.timeout.ms", "5000"},
                      {"request.timeout.ms", "5000"},
                      {"controller.socket.timeout.ms", "5000"},
                      {"group.initial.rebalance.delay.ms", "500"},
                      {"group.consumer.min.session.timeout.ms", "6000"},
                      {"group.consumer.session.timeout.ms", "8000"},
                      {"group.consumer.min.heartbeat.interval.ms", "1000"},
                      {"group.consumer.heartbeat.interval.ms", "2000"},
                      // The periodic tasks.
                      {"transaction.abort.timed.out.transaction.cleanup.interval.ms", "2000"},
                      {"transaction.remove.expired.transaction.cleanup.interval.ms", "20000"},
                      {"transactional.id.expiration.ms", "120000"},
                      {"offsets.retention.check.interval.ms", "20000"},
                      {"offsets.retention.minutes", "2"},
                      {"leader.imbalance.check.interval.seconds", any({"10", "30"})},
                      {"log.retention.check.interval.ms", any({"3000", "10000"})},
                      {"log.cleaner.backoff.ms", "3000"},
                      {"log.cleaner.min.cleanable.ratio", "0.05"},
                      {"log.cleaner.delete.retention.ms", any({"90000", "86400000"})},
                      {"log.roll.ms", any({"20000", "60000", "604800000"})},
                      {"log.segment.delete.delay.ms", any({"1000", "20000"})},
                      {"log.flush.offset.checkpoint.interval.ms", "15000"},
                      {"log.flush.start.offset.checkpoint.interval.ms", "15000"},
                      {"metadata.log.max.snapshot.interval.ms", any({"20000", "60000"})},
                      {"metadata.log.segment.ms", "20000"},
                      {"metadata.max.retention.ms", any({"20000", "120000"})},
                      // These make a run cheaper.
                      {"metadata.max.idle.interval.ms", "5000"},
                      {"log.index.size.max.bytes", "1048576"},
                      {"offsets.topic.num.partitions", any({"1", "3"})},
                      {"transaction.state.log.num.partitions", any({"1", "3"})}};
    if (draws.percent(50)) cluster.config["log.flush.interval.messages"] = "1";
}

void draw_topics(const Features& features, Draws draws, Scenario& scenario) {
    TopicPlan topic{.name = kTopic, .partitions = draws.number(2, 4)};
    topic.config["min.insync.replicas"] = "2";
    scenario.topics.push_back({.name = kIdleTopic, .partitions = 1});
    scenario.topics.back().config = topic.config;
    if (features.pipeline) scenario.topics.emplace_back(topic).name = "totals";
    if (features.compaction || features.retention)
        topic.config["segment.ms"] = draws.one_of<std::string>({"5000", "15000"});
    if (features.retention) topic.config["retention.ms"] = "90000";
    if (features.compaction) topic.config["cleanup.policy"] = "compact";
    scenario.topics.insert(scenario.topics.begin(), std::move(topic));
}

Settings config_of_producers() {
    return {{"request.timeout.ms", "3000"},
            {"delivery.timeout.ms", "8000"},
            {"max.block.ms", "8000"},
            {"metadata.max.age.ms", "10000"}};
}

Settings config_of_consumers() {
    return {{"isolation.level", "read_committed"},
            {"request.timeout.ms", "4000"},
            {"fetch.max.wait.ms", "2000"},
            {"metadata.max.age.ms", "10000"}};
}

void draw_producers(const Features& features, std::span<const Cycle> cycles, Draws draws,
                    Scenario& scenario) {
    const std::int32_t keys = draws.one_of({10, 50, 200});
    const auto add = [&](const char* topic, std::span<const Cycle> own, bool transacts) {
        ProducerScenario& producer = scenario.producers.emplace_back();
        producer.config = config_of_producers();
        const std::uint32_t tombstones = features.compaction ? draws.one_of({0u, 20u}) : 0;
        for (const Cycle& cycle : own) {
            for (Duration at = cycle.work; at < cycle.last_send;
                 at += draws.duration(0_s, 1500_ms)) {
                producer.sends.push_back({.at = scenario.phases.warm_up + at,
                                          .topic = topic,
                                          .key = fmt::format("k{}", draws.number(1, keys))});
                if (draws.percent(tombstones)) producer.sends.back().value_bytes = kTombstone;
            }
        }
        if (!transacts) return;
        producer.config["transaction.timeout.ms"] = "10000";
        producer.transactional_id = fmt::format("payments-{}", scenario.producers.size());
        producer.records_per_transaction = draws.one_of({2, 3, 5});
        producer.abort_ratio = sim::Chance::percent(20);
        producer.restart_when_fenced = true;  // A timeout of its transaction also fences it.
    };
    // Compaction and retention also have to respect transactions.
    const bool transacts = features.transactions || (!features.groups && draws.percent(40));
    add(kTopic, cycles, transacts);
    add(kTopic, cycles, transacts && draws.percent(70));
    add(kIdleTopic, cycles.first(1), transacts);  // Its transactional id expires later.
}

void draw_readers(const Features& features, std::span<const Cycle> cycles, Draws draws,
                  Scenario& scenario) {
    Settings config = config_of_consumers();
    if (!features.groups) scenario.consumers.push_back({.topics = {kTopic}, .config = config});
    config["max.poll.interval.ms"] = "12000";
    if (draws.percent(50)) {
        config["group.protocol"] = "consumer";
    } else {
        config["partition.assignment.strategy"] =
            draws.one_of<std::string>({"range", "sticky", "cooperative-sticky"});
        config["session.timeout.ms"] = "8000";
        config["heartbeat.interval.ms"] = "2000";
    }
    if (features.pipeline) {
        scenario.pipelines.push_back({.name = "accounting",
                                      .group = "accounting",
                                      .from = {kTopic},
                                      .to = "totals",
                                      .workers = 2,
                                      .transactional_id = "accounting",
                                      .records_per_transaction = 5,
                                      .consumer_config = config,
                                      .producer_config = config_of_producers()});
        scenario.pipelines.back().producer_config["transaction.timeout.ms"] = "10000";
    }
    if (!features.groups) return;
    // The offsets of this group expire during the run.
    scenario.consumers.push_back({.group = "audit",
                                  .topics = {kIdleTopic},
                                  .commits = Commits::kAfter,
                                  .leaves = {cycles.front().end()},
                                  .config = config});
    if (draws.percent(25)) config["group.instance.id"] = "worker";
    scenario.consumers.push_back(
        {.count = draws.one_of({2, 3}),
         .group = "billing",
         .topics = {kTopic},
         .commits = draws.one_of({Commits::kAfter, Commits::kAfter, Commits::kAuto}),
         .config = config});
}

/// Returns a power loss for the host of a node that `stop` has stopped. It hits the node while that
/// is stopping, stopped or starting, when it is writing or reading the files of an orderly stop.
FaultPlan power_loss_during(const FaultPlan& stop, const Target& node, Draws& draws) {
    const Duration since = draws.one_of({draws.duration(0_s, 500_ms), *stop.lasts / 2,
                                         *stop.lasts / 2, *stop.lasts + draws.duration(0_s, 1_s)});
    return {.action = fault::PowerLoss{node},
            .begins = AtTime{std::get<AtTime>(stop.begins).at + since},
            .lasts = draws.duration(500_ms, 2_s),
            .drawn = true};
}

void draw_burst(const Cycle& cycle, Draws draws, Scenario& scenario) {
    constexpr Duration kLongestFault = 14_s, kAfterStop = 3_s;
    const RandomFaults of_nodes{
        .every = draws.duration(2_s, 6_s),
        .kinds = draws.some_of<std::string>(
            {"crash", "power_loss", "shut_down", "shut_down", "pause", "cut", "partition",
             "slow_link", "message", "any_message", "disk", "reassign", "elect_leader"},
            35),
        .lasts = {1_s, kLongestFault},
        .at_once = draws.one_of({1, 2, 2, 3})};
    const RandomFaults of_clients{.every = 15_s,
                                  .kinds = {"crash", "pause"},
                                  .targets = {"random client"},
                                  .lasts = {1_s, kLongestFault}};
    Scenario burst = scenario;
    burst.phases.faults = cycle.quiet - cycle.burst - kAfterStop - 1_s;
    for (const RandomFaults& stream : {of_nodes, of_clients}) {
        sim::Random random(static_cast<std::uint64_t>(draws.number(0, INT32_MAX)));
        for (FaultPlan& fault : format::draw_faults(stream, burst, random)) {
            Duration& at = std::get<AtTime>(fault.begins).at;
            at += cycle.burst;
            if (fault.lasts) fault.lasts = std::min(*fault.lasts, cycle.quiet - kAfterStop - at);
            scenario.faults.push_back(fault);
            const auto* stop = std::get_if<fault::ShutDown>(&fault.action);
            if (stop && draws.percent(50))
                scenario.faults.push_back(power_loss_during(fault, stop->target, draws));
        }
    }
}

}  // namespace

Features features_of_long_run(const Features& drawn, const FeatureChances& chosen, Draws draws) {
    std::vector<bool Features::*> allowed, wanted;
    for (const auto each : {&Features::transactions, &Features::groups, &Features::compaction,
                            &Features::retention}) {
        if (!is_turned_off(each, chosen)) allowed.push_back(each);
        if (drawn.*each && chance_of(each, chosen)) wanted.push_back(each);
    }
    const bool is_pipeline_chosen = chance_of(&Features::pipeline, chosen) != nullptr;
    if (is_pipeline_chosen && drawn.pipeline) wanted = {&Features::transactions};
    Features features{.long_run = true};
    if (!allowed.empty()) features.*draws.in_any_order(wanted.empty() ? allowed : wanted)[0] = true;
    features.pipeline =
        features.transactions && (is_pipeline_chosen ? drawn.pipeline : draws.percent(40));
    return features;
}

void draw_long_run(const Features& features, Duration length, const Draws& source,
                   Scenario& scenario) {
    const std::vector<Cycle> cycles = draw_cycles(length, source.split("cycles"));
    scenario.phases.faults = cycles.back().check() + 1_s;
    draw_cluster_of_long_run(source.split("cluster"), scenario.cluster);
    draw_topics(features, source.split("topics"), scenario);
    draw_producers(features, cycles, source.split("producers"), scenario);
    draw_readers(features, cycles, source.split("readers"), scenario);
    for (const Cycle& each : cycles) {
        draw_burst(each, source.split(fmt::format("burst {}", scenario.phases.checks.size())),
                   scenario);
        scenario.phases.checks.push_back(each.check());
    }
}

}  // namespace assize::scenarios
