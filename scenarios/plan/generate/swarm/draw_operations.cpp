#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

void move_a_node(Episode& episode, Draws& draws) {
    if (draws.percent(30))
        episode.add(fault::Dns{fault::Dns::Effect::kStale}, draws.duration(1_s, 6_s));
    const sim::Duration length = draws.duration(100_ms, 3_s);
    episode.add(fault::Reschedule{draws.one_of({"random broker", "controller"})}, length);
}

void impair_lookups(Episode& episode, Draws& draws) {
    const fault::Dns slow{.effect = fault::Dns::Effect::kSlow, .by = draws.duration(100_ms, 3_s)};
    const sim::Duration length = draws.duration(1_s, 6_s);
    episode.add(draws.one_of({fault::Dns{}, slow}), length);
    episode.add(fault::Reset{{"random broker"}, {"nodes", "clients"}});
}

void forget_connections(Episode& episode, Draws& draws) {
    const sim::Duration length = draws.duration(2_s, 10_s);
    episode.add(fault::IdleTimeout{draws.duration(600_ms, 3_s)}, length);
}

void roll_nodes(Episode& episode, Draws& draws) {
    using enum fault::RollingRestart::Wait;
    episode.add(fault::RollingRestart{
        draws.one_of({"brokers", "nodes"}), draws.one_of({kFixed, kReady, kInSync}),
        draws.duration(10_ms, 1_s), draws.duration(0_s, 1_s), draws.percent(30)});
}

void start_with_other_id(Episode& episode, Draws& draws) {
    fault::RestartWith restart{"random broker", "another-cluster"};
    if (episode.scenario().cluster.has_zookeeper() || draws.percent(50))
        restart = {"random broker", std::nullopt, 1001};
    episode.add(restart, draws.duration(1_s, 5_s));
}

void add_orchestrator(Episode& episode, Draws& draws) {
    ClusterScenario& cluster = episode.scenario().cluster;
    cluster.orchestrator = {draws.duration(100_ms, 3_s), ProbePlan{0_s, 500_ms, 3, true},
                            ProbePlan{0_s, 1_s, 60}, 500_ms, 4_s};
    if (draws.percent(50))
        cluster.logs = {.unflushed_bytes = draws.number(0, 300 << 20),
                        .close_time = draws.duration(0_s, 2_s)};
}

void disturb_group(Episode& episode, Draws& draws, const std::string& group) {
    using enum model::PoisonPolicy;
    Scenario& scenario = episode.scenario();
    if (draws.percent(50)) {
        episode.add(fault::ShutDown{list_of(format::names_of_members(scenario, group))}, 3_s);
        episode.wait(2_s);
        return episode.add(fault::ResetOffsets{.group = group, .shift_by = draws.number(-20, 20)});
    }
    fault::Poison poison{group, scenario.topics.front().name + "-0",
                         draws.one_of({kSkip, kSkip, kDeadLetter, kDeadLetter, kRetry, kCrash})};
    poison.retries = draws.number(0, 3);
    if (poison.policy == kDeadLetter) {
        TopicPlan topic = scenario.topics.front();
        poison.dead_letter_topic = topic.name = "dead-letters";
        topic.config.erase("cleanup.policy");  // A dead letter has no key.
        scenario.topics.push_back(topic);
    }
    episode.add(poison);
}

}  // namespace

void draw_operations(const Features& features, Draws draws, Scenario& scenario) {
    // With the JVM's 30 seconds, few cached addresses would expire during a run.
    scenario.cluster.dns_ttl = draws.duration(0_s, 3_s);
    for (auto& each : scenario.producers) each.host.dns_ttl = scenario.cluster.dns_ttl;
    for (auto& each : scenario.consumers) each.host.dns_ttl = scenario.cluster.dns_ttl;
    const auto any_time = [&] {
        return Episode(scenario, draws.duration(0_s, scenario.phases.faults / 2));
    };
    for (const auto add : draws.some_of<void (*)(Episode&, Draws&)>(
             {move_a_node, impair_lookups, forget_connections, roll_nodes, start_with_other_id,
              add_orchestrator},
             25)) {
        Episode episode = any_time();
        add(episode, draws);
    }
    Episode episode = any_time();
    if (features.excessive_faults && draws.percent(20))
        episode.add(fault::ReplaceCluster{"a-new-cluster"}, 1_s);
    const auto* member = sim::find_where(scenario.consumers,
                                         [](const auto& each) { return each.group.has_value(); });
    if (member && draws.percent(60)) disturb_group(episode, draws, *member->group);
    scenario.phases.faults = std::max(scenario.phases.faults, episode.now() + 10_ms);
}

}  // namespace assize::scenarios
