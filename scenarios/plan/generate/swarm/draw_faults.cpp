#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using NameList = std::vector<std::string>;

void add(NameList& names, bool used, std::initializer_list<const char*> more) {
    if (used) names.insert(names.end(), more.begin(), more.end());
}

// --- Fault kinds, targets and triggers that suit the Features of the run.

NameList node_faults(const Features& features, Draws& draws) {
    NameList kinds = draws.some_of<std::string>(
        {"crash", "pause", "cut", "partition", "reset", "message", "any_message", "any_message",
         "shut_down", "slow_link", "stall", "refuse", "power_loss"},
        35);
    add(kinds, features.has_zookeeper() && draws.percent(50), {"expire_session"});
    add(kinds, features.bad_clocks, {"clock_jump", "clock_drift"});
    return kinds;
}

NameList disk_faults(Draws& draws) {
    return {draws.one_of<std::string>(
        {"disk", "disk_full", "disk_fails", "disk_fails", "disk_lies", "rot_log", "wipe"})};
}

NameList targets_of(const Features& features, Draws& draws) {
    NameList targets{"random broker",   "random leader",       "random leader",
                     "random follower", "leader(orders-0)",    "leader(orders-0)",
                     "isr(orders-0)",   "followers(orders-0)", "controller"};
    add(targets, !features.has_zookeeper(), {"random controller"});
    add(targets, features.has_zookeeper(), {"controller", "random zookeeper", "zookeeper leader"});
    add(targets, features.groups,
        {"coordinator(billing)", "random member of billing", "random member of billing"});
    add(targets, features.transactions, {"random producer", "leader(__transaction_state-0)"});
    add(targets, features.pipeline,
        {"coordinator(accounting-1)", "random member of accounting",
         "random member of accounting"});
    return draws.some_of(targets, 30);
}

NameList moments_of(const Features& features, Draws& draws) {
    NameList moments{"election",   "isr_change", "append",
                     "truncation", "recovery",   "controller_election"};
    add(moments, features.has_groups(), {"rebalance", "commit", "coordinator_change"});
    add(moments, features.has_transactions(), {"transaction", "coordinator_change"});
    add(moments, features.compaction || features.retention, {"cleaning"});
    add(moments, features.has_zookeeper(), {"session", "synchronization"});
    add(moments, draws.percent(40), {"shutdown", "checkpoint"});
    return draws.some_of(moments, 40);
}

NameList operations_of(const Features& features, Draws& draws) {
    NameList kinds{"elect_leader", "elect_leader", "reassign", "reassign", "add_partitions"};
    add(kinds, features.unsafe_cluster, {"alter_topic", "elect_any_leader"});
    add(kinds, features.retention, {"delete_records", "delete_records"});
    return draws.some_of(kinds, 50);
}

// --- Streams of faults. Each stream is one [[random_faults]] table.

DurationRange draw_lengths(Draws& draws) {
    return draws.one_of<DurationRange>(
        {{50_ms, 500_ms}, {50_ms, 2_s}, {50_ms, 3_s}, {1_s, 3_s}, {2_s, 5_s}});
}

/// Draws faults that start at random times. They cause elections, rebalances and recoveries.
RandomFaults disturbances(const Features& features, Draws draws) {
    return {.every = draws.duration(400_ms, 2500_ms),
            .kinds = node_faults(features, draws),
            .targets = targets_of(features, draws),
            .lasts = draw_lengths(draws),
            .at_once = draws.one_of({1, 2, 2, 3})};
}

/// Draws faults that start in the middle of an election, a rebalance or another protocol step.
RandomFaults interruptions(const Features& features, Draws draws) {
    return {.every = draws.duration(300_ms, 1500_ms),
            .kinds = node_faults(features, draws),
            .targets = targets_of(features, draws),
            .lasts = draw_lengths(draws),
            .at_once = draws.one_of({1, 2, 3}),
            .moments = moments_of(features, draws)};
}

RandomFaults operations(const Features& features, Draws draws) {
    return {.every = draws.duration(800_ms, 3_s), .kinds = operations_of(features, draws)};
}

RandomFaults disk_trouble(const Features& features, Draws draws) {
    return {.every = draws.duration(2_s, 5_s),
            .kinds = disk_faults(draws),
            .targets = draws.percent(50) ? NameList{"random broker"} : targets_of(features, draws),
            .lasts = {500_ms, 3_s}};
}

/// Draws network faults that hit brokers while a broker reports a failed disk to the controller.
RandomFaults lost_reports(Draws draws) {
    return {.every = 3_s,
            .kinds = {"cut", "reset", "stall"},
            .targets = {"brokers"},
            .lasts = draw_lengths(draws),
            .moments = {"disk_failure"}};
}

// --- Applications.

/// Slows down the processing of one group member, so that it can exceed max.poll.interval.ms.
void slow_member(Draws& draws, Scenario& scenario) {
    Episode episode(scenario, draws.duration(0_s, scenario.phases.faults - 1_s));
    const fault::SlowProcessing slow{.target = "random member of billing",
                                     .by = draws.duration(100_ms, 2_s)};
    episode.add(slow, draws.duration(500_ms, 3_s));
}

// --- Episodes and phases.

/// Makes every fault that has no duration end at the time `end`. Without this call, such a fault
/// would last until the end of the faults phase.
void end_faults(Scenario& scenario, sim::Duration end) {
    for (FaultPlan& fault : scenario.faults) {
        if (fault.lasts || kind_of(fault.action).lasting == model::Lasting::kAtOnce) continue;
        fault.lasts = end - std::get<AtTime>(fault.begins).at;
    }
}

auto draw_episode_kind(const Features& features, const Scenario& scenario, Draws& draws) {
    using namespace episodes;
    const bool has_elections = format::names_of_voters(scenario).size() > 1;
    if (has_elections && draws.split("voters").percent(12)) return &voters_fail_in_turn;
    if (features.has_zookeeper() && draws.percent(50)) {
        if (features.zookeepers > 1 && draws.percent(30)) return &ensemble_synchronizes;
        return draws.one_of({&controller_is_replaced, &broker_bounces, &sessions_expire});
    }
    if (features.pipeline && draws.percent(30)) return &commit_is_late;
    if (features.transactions && draws.percent(70)) return &producer_is_late;
    if (draws.percent(35)) return &leadership_moves;
    if (draws.percent(40)) return &isr_change_is_late;
    if (draws.percent(65)) return draws.one_of({&replicas_fail_in_turn, &nodes_fail_together});
    return draws.one_of({&partitions_fail_in_turn, &disk_is_behind, &producer_is_late});
}

/// Repeats one kind of episode (a sequence of related faults) as often as it fits into the faults
/// phase. Each repetition makes new random choices. Returns the time at which the last one ends.
sim::Duration add_episodes(void (*kind)(Episode&, Draws&), Draws draws, Scenario& scenario) {
    constexpr sim::Duration kAfterLast = 200_ms;
    Episode first(scenario, draws.duration(0_s, 500_ms));
    kind(first, draws);
    scenario.phases.faults = std::max(scenario.phases.faults, first.now() + kAfterLast);
    for (sim::Duration end = first.now();;) {
        Scenario longer = scenario;
        end_faults(longer, end + kAfterLast);
        Episode next(longer, end + draws.duration(1_s, 3_s));
        kind(next, draws);
        if (next.now() + kAfterLast > scenario.phases.faults) return end + kAfterLast;
        end = next.now();
        scenario = std::move(longer);
    }
}

void draw_phases(const Features& features, sim::Duration length, Draws draws, Scenario& scenario) {
    const bool needs_coordinators = features.has_groups() || features.has_transactions();
    scenario.phases = {
        .warm_up = needs_coordinators ? 1500_ms : 500_ms, .faults = length, .within = 60_s};
    if (!draws.percent(10)) return;
    scenario.phases.heal.what = HealingScenario::What::kRandomCore;
    scenario.phases.heal_all_if_needed = true;
}

void add_streams(const Features& features, const Draws& source, Scenario& scenario) {
    Draws draws = source.split("streams");
    if (draws.percent(85)) {
        scenario.random_faults.push_back(disturbances(features, source.split("node")));
    }
    if (scenario.random_faults.empty() || draws.percent(70)) {
        scenario.random_faults.push_back(interruptions(features, source.split("moment")));
    }
    if (draws.percent(35)) {
        scenario.random_faults.push_back(operations(features, source.split("operator")));
    }
    if (features.bad_disks) {
        scenario.random_faults.push_back(disk_trouble(features, source.split("disk")));
        if (Draws own = source.split("reports"); own.percent(40)) {
            scenario.random_faults.push_back(lost_reports(own));
        }
    }
    if (features.groups && draws.percent(20)) slow_member(draws, scenario);
}

// --- Runs that resemble a user's first scenarios, and use Kafka's long default timeouts.
//
// Long timeouts cover two cases that short timeouts miss. A fault can end before the cluster
// notices it. The cluster can also react to a fault late, after all faults have been repaired.

FaultAction draw_ordinary_action(const Features& features, Draws& draws) {
    std::vector<Target> targets{"leader(orders-0)", "leader(orders-0)", "followers(orders-0)",
                                "random broker", "controller"};
    if (features.groups) targets.emplace_back("coordinator(billing)");
    const Target target = draws.in_any_order(targets).front();
    if (draws.percent(50)) return draw_stop(target, draws);
    const Target peers = draws.one_of<Target>({"brokers", "brokers", "controller", "clients"});
    return fault::Cut{.from = {target}, .to = {peers == target ? "brokers" : peers}};
}

/// Returns true for the keys that decide how soon a node or a client reacts to a fault.
bool is_timeout_key(std::string_view key) {
    for (const std::string_view part :
         {"timeout.ms", "heartbeat.interval.ms", "replica.lag.time", "max.block.ms",
          "max.poll.interval.ms", "quorum.", "id.expiration"}) {
        if (key.find(part) != std::string_view::npos) return true;
    }
    return false;
}

void erase_timeouts(model::config::Settings& config) {
    std::erase_if(config, [](const auto& each) { return is_timeout_key(each.first); });
}

}  // namespace

void draw_faults(const Features& features, sim::Duration length, const Draws& source,
                 Scenario& scenario) {
    if (features.early_end)
        length = source.split("length").duration(kShortestFaultsOfSwarm, length);
    draw_phases(features, length, source.split("phases"), scenario);
    Draws draws = source.split("shape");
    const Draws of_episode = source.split("episode");
    // Sometimes add a tool that monitors the group's lag. It reads the committed offsets even when
    // no member would request them.
    if (features.groups && source.split("monitor").percent(20)) {
        Episode(scenario, 0_s)
            .add(fault::ReadOffsets{.group = "billing", .every = 200_ms}, scenario.phases.faults);
    }
    // This episode takes more than a minute, so it is rare and runs without other faults.
    if (features.groups && draws.percent(features.small_limits ? 4 : 1)) {
        add_episodes(episodes::absence_is_long, of_episode, scenario);
        return;
    }
    const bool has_episode = features.races || draws.percent(65);
    if (has_episode) {
        const sim::Duration end =
            features.races
                ? draw_races(features, source.split("races"), scenario)
                : add_episodes(draw_episode_kind(features, scenario, draws), of_episode, scenario);
        // The producers stop when the phase ends, so no later traffic repairs the damage.
        if (features.early_end) scenario.phases.faults = std::max(end, kShortestFaultsOfSwarm);
    }
    // Other faults often disturb the sequence of an episode, so most episodes run alone.
    const bool needs_streams = !has_episode || features.bad_disks || features.bad_clocks;
    if (needs_streams || draws.percent(10)) return add_streams(features, source, scenario);
    // Sometimes add administrative actions, but no other random faults. This can reveal a node that
    // has missed an administrative change. Other faults would hide that bug, because they soon
    // cause an election or a rebalance.
    if (draws.percent(15)) {
        scenario.random_faults.push_back(operations(features, source.split("operator")));
    }
}

void draw_recreation(Draws draws, Scenario& scenario) {
    // Turn off automatic topic creation. Otherwise the first Metadata request after the deletion
    // would recreate the topic with the brokers' defaults.
    scenario.cluster.config["auto.create.topics.enable"] = "false";
    // The races were drawn before the topic got its final settings.
    for (FaultPlan& each : scenario.faults) {
        if (auto* create = std::get_if<fault::CreateTopic>(&each.action))
            create->topic = scenario.topics.front();
    }
    const sim::Duration third = scenario.phases.faults / 3;
    for (std::int32_t i = draws.one_of({1, 1, 1, 0}); i < 2; ++i) {
        Episode episode(scenario, draws.duration(i == 0 ? 0_s : third / 2, third * (i + 1)));
        episodes::topic_is_recreated(episode, draws);
    }
}

void draw_ordinary_faults(const Features& features, sim::Duration length, Draws draws,
                          Scenario& scenario) {
    scenario.phases = {.faults = length};
    for (std::int32_t count = draws.one_of({1, 1, 2, 3}); count > 0; --count) {
        Episode episode(scenario, draws.duration(0_s, length - 1_s));
        const FaultAction action = draw_ordinary_action(features, draws);
        episode.add(action,
                    draws.percent(70) ? std::nullopt : std::optional(draws.duration(1_s, 12_s)));
    }
}

void use_default_timeouts(Scenario& scenario) {
    erase_timeouts(scenario.cluster.config);
    const model::EnsembleConfig usual;
    scenario.cluster.ensemble.tick_time = usual.tick_time;
    scenario.cluster.ensemble.init_limit = usual.init_limit;
    scenario.cluster.ensemble.sync_limit = usual.sync_limit;
    for (ProducerScenario& each : scenario.producers) erase_timeouts(each.config);
    for (ConsumerScenario& each : scenario.consumers) erase_timeouts(each.config);
    for (PipelinePlan& each : scenario.pipelines) {
        erase_timeouts(each.consumer_config);
        erase_timeouts(each.producer_config);
    }
}

}  // namespace assize::scenarios
