#pragma once

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "scenarios/os/stopwatch.h"
#include "scenarios/serve/input_source.h"
#include "scenarios/serve/live/sockets.h"

namespace assize::scenarios::serve {

struct LiveSourceOptions {
    double speed = 1;  // Virtual seconds in a real one.
    /// Called once, when the cluster is ready for clients.
    std::function<void(sim::Trace&)> on_ready;
    /// Called periodically with the real time since then. Returns true to end the session.
    std::function<bool(sim::Duration)> is_over;
    /// Called for each input, before it is applied.
    std::function<void(const Input&)> record;
};

/// Inputs from real sockets. Lets virtual time follow the wall clock. On a busy machine it falls
/// behind and does not catch up more than a moment, since clients could not keep that pace.
class LiveSource final : public InputSource {
public:
    LiveSource(std::vector<ListeningPort> ports, SocketSecurity security, LiveSourceOptions options)
        : sockets_(std::move(ports), std::move(security)), options_(std::move(options)) {}

    void on_ready(Gateway& gateway) override;
    void run_until(Gateway& gateway, sim::Instant limit) override;

private:
    sim::Duration elapsed() const { return sim::Duration::nanoseconds(clock_.elapsed_ns()); }
    /// Returns the virtual time that corresponds to the wall clock.
    sim::Instant due() const;
    bool has_to_end(sim::Instant now);
    void enter(Gateway& gateway, Input input);

    Sockets sockets_;
    LiveSourceOptions options_;
    Stopwatch clock_;
    sim::Instant origin_ = sim::Instant::origin();  // The virtual time at which clock_ read zero.
    std::optional<sim::Instant> over_since_;
};

/// Returns the time from sim::kWallEpoch to now, in whole milliseconds.
sim::Duration date_shift_of_now();

}  // namespace assize::scenarios::serve
