// Runs like the first scenarios of a user. With Kafka's timeouts, a fault can end before the
// cluster has noticed it, and its effects can begin after the healing. Short timeouts hide both.

#include <string>
#include <string_view>

#include "scenarios/generate/swarm/episode.h"
#include "scenarios/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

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
