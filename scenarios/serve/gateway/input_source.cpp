#include "scenarios/serve/gateway/input_source.h"

#include <utility>

#include "sim/simulation.h"

namespace assize::scenarios::serve {

Recording::Recording(std::function<std::optional<Input>()> read) : read_(std::move(read)) {
    advance();
}

void Recording::advance() {
    if (next_->kind == Input::Kind::kEnd) return next_.reset();
    next_ = read_().value_or(
        Input{.kind = Input::Kind::kEnd, .at = next_->at + sim::Duration::seconds(60)});
}

void Recording::run_until(Gateway& gateway, sim::Instant limit) {
    sim::Simulation& simulation = gateway.simulation();
    for (; next_ && next_->at < limit; advance()) {
        if (next_->at > simulation.now()) gateway.advance(next_->at);
        gateway.apply(*next_);
    }
    gateway.advance(limit);
    gateway.take_outputs();
    gateway.services().take_outputs();
}

}  // namespace assize::scenarios::serve
