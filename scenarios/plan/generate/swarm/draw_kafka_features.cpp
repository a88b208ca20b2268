#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

void add_share_group(Episode& episode, Draws& draws) {
    Scenario& scenario = episode.scenario();
    scenario.cluster.config.insert(
        // The default of 50 partitions does not fit into a small segment of the metadata log.
        {{"offsets.topic.num.partitions", "2"},
         {"share.coordinator.state.topic.num.partitions", "2"},
         {"share.coordinator.state.topic.replication.factor",
          std::to_string(std::min(scenario.cluster.brokers, 3))},
         {"group.share.min.heartbeat.interval.ms", "500"},
         {"group.share.heartbeat.interval.ms", "500"},
         {"group.share.min.record.lock.duration.ms", "1000"},
         {"group.share.record.lock.duration.ms", draws.one_of({"2000", "15000"})}});
    scenario.share_consumers.push_back(
        {.group = "queue",
         .topics = {scenario.topics.front().name},
         .count = draws.number(1, 2),
         .release = sim::Chance::percent(draws.one_of({0u, 5u, 20u})),
         .reject = sim::Chance::percent(10),
         .group_config = {
             {"share.auto.offset.reset", "earliest"},
             {"share.isolation.level", draws.one_of({"read_committed", "read_uncommitted"})}}});
    const sim::Duration length = draws.duration(100_ms, 4_s);
    episode.add(draw_stop("share-consumer-1", draws), length);
}

void change_quorum(Episode& episode, Draws& draws) {
    const std::vector<std::string> voters = format::names_of_voters(episode.scenario());
    episode.scenario().kafka.voters = static_cast<std::int32_t>(voters.size());
    const std::string node = draws.in_any_order(voters).front();
    if (draws.percent(40)) episode.add(fault::Wipe{node}, 500_ms);
    episode.add(fault::ChangeQuorum{node, node});
}

/// Random plans use settings and requests of the newest releases, so the upgrade is a short one.
void upgrade_nodes(Episode& episode, Draws&) {
    episode.scenario().kafka.releases["nodes"] = "4.3.1";
    episode.add(fault::RollingRestart{.target = "nodes", .down = 100_ms, .release = "4.4.0"});
    episode.add_after({.event = "fault_ended", .fields = {{"action", "rolling_restart"}}}, 0_s,
                      fault::SetFeature{"metadata.version"});
}

void add_tiered_storage(Episode& episode, Draws& draws) {
    using enum fault::RemoteStore::Effect;
    Scenario& scenario = episode.scenario();
    model::config::Settings& topic = scenario.topics.front().config;
    scenario.kafka.tiered_storage = true;
    scenario.cluster.config.insert({{"remote.log.manager.task.interval.ms", "500"},
                                    {"log.initial.task.delay.ms", "500"},
                                    {"log.retention.check.interval.ms", "500"}});
    topic.insert({{"remote.storage.enable", "true"},
                  {"local.retention.bytes", "1"},
                  {"segment.ms", "1000"}});
    const sim::Duration length = draws.duration(1_s, 8_s);
    episode.add(draws.one_of<fault::RemoteStore>({{kFails}, {kHangs}, {kSlow, "brokers", 700_ms}}),
                length);
}

void migrate_to_kraft(Episode& episode, Draws& draws) {
    using enum fault::Migrate::Stage;
    episode.scenario().kafka.migration_controllers = 1;
    const auto goal = draws.one_of({kKraft, kKraft, kKraftBrokers, kDualWrite});
    episode.add(fault::Migrate{goal});
    if (goal == kKraft) return;
    episode.add_after({.event = "fault_ended", .fields = {{"action", "migrate"}}}, 1_s,
                      fault::Migrate{kZooKeeper});
}

}  // namespace

void draw_kafka_features(const Features& features, Draws draws, Scenario& scenario) {
    for (const auto& [is_used, add] : {std::pair(features.share_groups, &add_share_group),
                                       std::pair(features.quorum_changes, &change_quorum),
                                       std::pair(features.upgrade, &upgrade_nodes),
                                       std::pair(features.tiered_storage, &add_tiered_storage),
                                       std::pair(features.migration, &migrate_to_kraft)}) {
        if (!is_used) continue;
        Episode episode(scenario, draws.duration(0_s, scenario.phases.faults / 3));
        add(episode, draws);
    }
}

}  // namespace assize::scenarios
