#include "scenarios/serve/input_source.h"

#include <utility>

#include "sim/simulation.h"

namespace assize::scenarios::serve {

Recording::Recording(Session session) : session_(std::move(session)) {
    if (session_.is_whole()) return;
    const auto last = session_.inputs.empty() ? sim::Instant::origin() : session_.inputs.back().at;
    session_.inputs.push_back({.kind = Input::Kind::kEnd, .at = last + sim::Duration::seconds(60)});
}

void Recording::run_until(Gateway& gateway, sim::Instant limit) {
    sim::Simulation& simulation = gateway.simulation();
    for (; next_ < session_.inputs.size() && session_.inputs[next_].at < limit; ++next_) {
        const Input& input = session_.inputs[next_];
        if (input.at > simulation.now()) simulation.run_until(input.at);
        gateway.apply(input);
    }
    simulation.run_until(limit);
    gateway.take_outputs();
}

}  // namespace assize::scenarios::serve
