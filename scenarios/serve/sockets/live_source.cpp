#include "scenarios/serve/sockets/live_source.h"

#include <sys/prctl.h>

#include <algorithm>
#include <cstdint>

#include "sim/simulation.h"

namespace assize::scenarios::serve {

using namespace sim::literals;

namespace {

/// The largest lag that the simulation catches up in one step, in real time.
constexpr sim::Duration kLagMax = 100_ms;
/// run_until() returns after this much real time, so that the runner can check its limits and the
/// session can check whether it has ended.
constexpr sim::Duration kCallMax = 10_ms;
/// The maximum time for reading the last requests of clients after the session has ended.
constexpr sim::Duration kLastRequests = 500_ms;

sim::Duration scaled_by(sim::Duration duration, double factor) {
    const double ns = static_cast<double>(duration.nanoseconds()) * factor;
    return sim::Duration::nanoseconds(static_cast<std::int64_t>(ns));
}

}  // namespace

LiveSource::LiveSource(std::vector<os::ListeningPort> ports, SocketSecurity security,
                       Mailbox& mailbox, LiveSourceOptions options)
    : sockets_(std::move(ports), std::move(security), options.copy_at, options.relay),
      mailbox_(mailbox),
      options_(std::move(options)),
      pace_{.speed = options_.speed} {}

void LiveSource::on_ready(Gateway& gateway) {
    gateway_ = &gateway;
    is_resetting_ = false;
    over_since_.reset();
    max_behind_ = 0_ns;
    sockets_.deliver(gateway);  // This makes the ports listen again after a reset.
    options_.on_ready();
    // Make sleeps more precise. By default, Linux lets each sleep last up to 50 us longer than
    // requested.
    prctl(PR_SET_TIMERSLACK, 1UL);
    set_pace({.speed = pace_.speed, .is_paused = std::exchange(options_.starts_paused, false)});
}

void LiveSource::run_until(Gateway& gateway, sim::Instant limit) {
    sim::Simulation& simulation = gateway.simulation();
    if (!options_.run_clients) limit_lag(simulation.now());

    if (has_to_end(simulation.now())) {
        // Poll once more, because some connections may just have been closed.
        sockets_.wait(gateway, mailbox_.descriptor(), 0_ns);
        connections_at_end_ = sockets_.connections();
        for (Input& input : options_.take_report(true)) enter(std::move(input));
        enter({Input::Kind::kEnd});
        sockets_.deliver(gateway);
        sockets_.close_all();
        return gateway.advance(limit);
    }
    const os::Stopwatch call;
    bool has_polled = false;
    const auto has_time = [&] {
        return (options_.run_clients && !pace_.is_paused) ||
               call.elapsed_ns() < kCallMax.nanoseconds();
    };
    while (simulation.now() < limit && has_time()) {
        has_entered_ = false;
        if (!has_skipped_) {
            for (Input& input : options_.take_report(false)) enter(std::move(input));
        }
        for (Input& input : sockets_.take_inputs()) enter(std::move(input));
        if (!std::exchange(has_polled, true)) {
            for (Input& input : options_.poll()) enter(std::move(input));
        }
        options_.on_jobs(true);
        mailbox_.run_jobs();
        options_.on_jobs(false);
        if (!has_entered_) {
            if (is_resetting_) return;
            await_inputs(gateway, limit);
            if (pace_.is_paused) continue;
        }
        gateway.advance(std::clamp(due(), simulation.now() + 1_ns, limit));
        options_.on_turn();
        sockets_.deliver(gateway);
        turns_ += 1;
    }
}

/// Lets the clients' time pass until there is an input, or until the next event or `limit` is due.
void LiveSource::await_inputs(const Gateway& gateway, sim::Instant limit) {
    if (pace_.is_paused) return sockets_.wait(gateway, mailbox_.descriptor(), kCallMax);
    const sim::Duration idle =
        std::min(gateway.simulation().scheduler().next_time(), limit) - due();
    if (!options_.run_clients) {
        return sockets_.wait(gateway, mailbox_.descriptor(),
                             std::min(scaled_by(idle, 1 / pace_.speed), kCallMax));
    }
    const sim::Duration skipped = std::max(idle, 0_ns);
    has_skipped_ = sockets_.is_quiet() && options_.skip_clients(skipped);
    if (has_skipped_) {
        origin_ = origin_ + skipped;
        return;
    }
    sockets_.wait(gateway, mailbox_.descriptor(), idle, [this](auto descriptors, auto most) {
        const sim::Duration passed = options_.run_clients(descriptors, most);
        origin_ = origin_ + passed;
        return passed;
    });
}

void LiveSource::enter(Input input) {
    input.at = gateway_->simulation().now();
    options_.record(input);
    gateway_->apply(input);
    has_entered_ = true;
}

void LiveSource::set_pace(ClockPace pace) {
    if (options_.run_clients) pace.speed = 1;
    pace_ = pace;
    max_speed_ = std::max(max_speed_, pace.speed);
    clock_ = os::Stopwatch();
    origin_ = gateway_->simulation().now();
    behind_ = 0_ns;
    limited_at_ = 0_ns;
}

/// Limits how much the simulation must catch up in one step. If the lag is more than kLagMax, this
/// function sets the target time back by moving origin_. Later calls move origin_ forward again, so
/// the simulation regains the time by running at twice the speed.
void LiveSource::limit_lag(sim::Instant now) {
    const auto elapsed = sim::Duration::nanoseconds(clock_.elapsed_ns());
    const sim::Duration since = elapsed - std::exchange(limited_at_, elapsed);
    const sim::Duration excess = due() - now - scaled_by(kLagMax, pace_.speed);
    const sim::Duration lost = std::max(excess, 0_ns - std::min(since, behind_));
    origin_ = origin_ - lost;
    // Track the lost time only at speed 1. At other speeds, the simulated date differs from the
    // real date anyway, so the time does not need to be regained.
    if (pace_.speed != 1) return;
    behind_ = behind_ + lost;
    max_behind_ = std::max(max_behind_, behind_);
}

sim::Duration LiveSource::patience() const {
    constexpr sim::Duration kLongest = 1'000'000_s;  // Prevents an overflow in the multiplication.
    return scaled_by(std::min(options_.stuck_after, kLongest), max_speed_);
}

sim::Instant LiveSource::due() const {
    if (pace_.is_paused || options_.run_clients) return origin_;
    return origin_ + scaled_by(sim::Duration::nanoseconds(clock_.elapsed_ns()), pace_.speed);
}

bool LiveSource::has_to_end(sim::Instant now) {
    if (is_resetting_) return true;
    if (!over_since_) {
        if (options_.is_over()) over_since_ = now;
        // Record the kStop input now, before the clients are signalled to stop and close their
        // connections.
        if (!is_stopping_ && options_.is_stopping()) {
            is_stopping_ = true;
            const auto ms =
                static_cast<SocketId>(std::min<std::int64_t>(patience() / 1_ms, UINT32_MAX));
            enter({Input::Kind::kStop, ms, options_.has_command});
        }
        return false;
    }
    if (pace_.is_paused) set_pace({.speed = pace_.speed});
    return sockets_.is_idle() || now - *over_since_ >= kLastRequests;
}

}  // namespace assize::scenarios::serve
