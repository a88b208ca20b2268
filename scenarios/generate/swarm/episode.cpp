#include "scenarios/generate/swarm/episode.h"

#include <utility>

namespace assize::scenarios {

void Episode::add(FaultAction action, std::optional<sim::Duration> lasts) {
    scenario_.faults.push_back(
        {.action = std::move(action), .begins = AtTime{now_}, .lasts = lasts, .drawn = true});
}

sim::Duration timeout_in(const model::config::Settings& config, const std::string& key) {
    return sim::Duration::milliseconds(std::stoll(config.at(key)));
}

FaultAction draw_stop(const Target& target, Draws& draws) {
    return draws.one_of<FaultAction>({fault::Crash{target}, fault::PowerLoss{target},
                                      fault::PowerLoss{target}, fault::ShutDown{target},
                                      fault::Pause{target}});
}

}  // namespace assize::scenarios
