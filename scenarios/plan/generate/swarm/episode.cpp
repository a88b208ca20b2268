#include "scenarios/plan/generate/swarm/episode.h"

#include <numeric>
#include <utility>

namespace assize::scenarios {

void Episode::add(FaultAction action, std::optional<sim::Duration> lasts) {
    scenario_.faults.push_back(
        {.action = std::move(action), .begins = AtTime{now_}, .lasts = lasts, .drawn = true});
}

void Episode::add_after(EventPattern event, sim::Duration delay, FaultAction action,
                        std::optional<sim::Duration> lasts) {
    add(std::move(action), lasts);
    scenario_.faults.back().begins =
        AtEvent{.when = std::move(event), .then = delay, .since = now_};
}

sim::Duration timeout_in(const model::config::Settings& config, const std::string& key) {
    return sim::Duration::milliseconds(std::stoll(config.at(key)));
}

sim::Duration time_to_fence(Episode& episode) {
    const ClusterScenario& cluster = episode.scenario().cluster;
    if (cluster.has_zookeeper()) {
        return timeout_in(cluster.config, "zookeeper.session.timeout.ms") +
               cluster.ensemble.tick_time;
    }
    return timeout_in(cluster.config, "broker.session.timeout.ms") * 5 / 4;
}

sim::Duration time_to_shrink(Episode& episode) {
    return timeout_in(episode.scenario().cluster.config, "replica.lag.time.max.ms") * 3 / 2;
}

fault::Message delayed_requests(std::string api, sim::Duration by) {
    return {.api = std::move(api), .fate = fault::Message::Fate::kDelay, .by = by};
}

std::vector<std::int32_t> draw_replicas(const ClusterScenario& cluster, std::int32_t count,
                                        Draws& draws) {
    std::vector<std::int32_t> brokers(static_cast<std::size_t>(cluster.brokers));
    std::iota(brokers.begin(), brokers.end(), cluster.first_broker_id);
    brokers = draws.in_any_order(std::move(brokers));
    brokers.resize(static_cast<std::size_t>(count));
    return brokers;
}

FaultAction draw_stop(const Target& target, Draws& draws) {
    return draws.one_of<FaultAction>({fault::Crash{target}, fault::PowerLoss{target},
                                      fault::PowerLoss{target}, fault::ShutDown{target},
                                      fault::Pause{target}});
}

}  // namespace assize::scenarios
