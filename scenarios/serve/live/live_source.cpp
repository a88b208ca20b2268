#include "scenarios/serve/live/live_source.h"

#include <sys/prctl.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "sim/simulation.h"

namespace assize::scenarios::serve {

using namespace sim::literals;

namespace {

constexpr sim::Duration kLagMax = 100_ms;  // Real time.
/// The limit for reading the last requests of clients when the session is over.
constexpr sim::Duration kLastRequests = 500_ms;

sim::Duration scaled_by(sim::Duration duration, double factor) {
    const double ns = static_cast<double>(duration.nanoseconds()) * factor;
    return sim::Duration::nanoseconds(static_cast<std::int64_t>(ns));
}

}  // namespace

void LiveSource::on_ready(Gateway& gateway) {
    options_.on_ready(gateway.simulation().trace());
    prctl(PR_SET_TIMERSLACK, 1UL);  // By default each sleep is 50 us longer.
    clock_ = Stopwatch();
    origin_ = gateway.simulation().now();
}

void LiveSource::run_until(Gateway& gateway, sim::Instant limit) {
    sim::Simulation& simulation = gateway.simulation();
    const sim::Duration excess = due() - simulation.now() - scaled_by(kLagMax, options_.speed);
    if (excess > 0_ns) origin_ = origin_ - excess;

    if (has_to_end(simulation.now())) {
        enter(gateway, {Input::Kind::kEnd});
        sockets_.deliver(gateway);
        return simulation.run_until(limit);
    }
    while (simulation.now() < limit) {
        std::vector<Input> inputs = sockets_.take_inputs();
        if (inputs.empty()) {
            const sim::Instant next = std::min(simulation.scheduler().next_time(), limit);
            sockets_.wait(gateway, scaled_by(next - due(), 1 / options_.speed));
        }
        for (Input& input : inputs) enter(gateway, std::move(input));
        simulation.run_until(std::clamp(due(), simulation.now() + 1_ns, limit));
        sockets_.deliver(gateway);
    }
}

sim::Instant LiveSource::due() const {
    return origin_ + scaled_by(elapsed(), options_.speed);
}

bool LiveSource::has_to_end(sim::Instant now) {
    if (over_since_) return sockets_.is_idle() || now - *over_since_ >= kLastRequests;
    if (options_.is_over(elapsed())) over_since_ = now;
    return false;
}

void LiveSource::enter(Gateway& gateway, Input input) {
    input.at = gateway.simulation().now();
    options_.record(input);
    gateway.apply(input);
}

sim::Duration date_shift_of_now() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    return sim::Duration::milliseconds(ms) - sim::kWallEpoch.since_origin();
}

}  // namespace assize::scenarios::serve
