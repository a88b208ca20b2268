#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "scenarios/serve/gateway/input_source.h"
#include "scenarios/serve/sockets/mailbox.h"
#include "scenarios/serve/sockets/sockets.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios::serve {

/// How fast virtual time advances relative to real time. The pace does not change any event, so it
/// is not recorded.
struct ClockPace {
    static constexpr double kSpeedMin = 0.01;
    static constexpr double kSpeedMax = 1000;
    double speed = 1;  // Virtual seconds per real second.
    bool is_paused = false;
};

struct LiveSourceOptions {
    double speed = 1;
    bool starts_paused = false;  // Applies only to the first cluster.
    /// For each cluster, on_ready is called when the cluster is ready for clients, and on_end is
    /// called after its last event.
    std::function<void()> on_ready;
    std::function<void()> on_end;
    /// Called periodically. Returns true to end the session.
    std::function<bool()> is_over;
    /// Returns true once the user or a limit has asked to end the session. See Input::Kind::kStop.
    std::function<bool()> is_stopping;
    sim::Duration stuck_after = sim::Duration::seconds(60);  // Real time.
    bool has_command = false;
    /// Called periodically. Returns the inputs that come from the processes of the application.
    std::function<std::vector<Input>()> poll;
    /// Called each time the simulation has run, before the clients receive its outputs.
    std::function<void()> on_turn;
    /// Takes the descriptor of a new connection, and returns the number of the application instance
    /// that opened it.
    std::function<std::uint8_t(int)> copy_at;
    /// Returns the changes of the application's report file. It is called with false before each
    /// round of client requests is applied. It is called with true at the end of a cluster.
    std::function<std::vector<Input>(bool)> take_report;
    /// Called for each input, before it is applied.
    std::function<void(const Input&)> record;
    /// Called with true before the mailbox jobs run, and with false afterwards. The session uses
    /// this callback to pause the detection of stuck runs, because the jobs can take a long time.
    std::function<void(bool)> on_jobs;
    /// If this is set, the clients run in virtual time. The simulation then keeps in step with
    /// their clock instead of the wall clock, and nothing depends on real time.
    RunClients run_clients = nullptr;
    /// Lets a time pass and returns true, if the clients sleep all that time. It is set together
    /// with `run_clients`, and saves the system calls of a turn.
    std::function<bool(sim::Duration)> skip_clients = {};
    ServiceRelay* relay = nullptr;
};

/// Provides inputs from real sockets and from mailbox jobs, and keeps virtual time in step with the
/// wall clock. On a busy machine, virtual time falls behind and then catches up at twice the normal
/// speed. Clients could not keep up with a higher speed. One LiveSource can serve several runs, one
/// after the other.
class LiveSource final : public InputSource {
public:
    /// Requires: `mailbox` outlives this object.
    LiveSource(std::vector<os::ListeningPort> ports, SocketSecurity security, Mailbox& mailbox,
               LiveSourceOptions options);

    void on_ready(Gateway& gateway) override;
    void on_end() override { options_.on_end(); }
    /// Returns after at most 10 ms of real time, unless the clients are running in virtual time.
    void run_until(Gateway& gateway, sim::Instant limit) override;
    /// Returns true after reset() was called, until the next cluster is ready.
    bool is_resetting() const { return is_resetting_; }
    /// Returns the largest lag of the current cluster behind the wall clock. The lag is measured
    /// only at speed 1.
    sim::Duration max_behind() const { return max_behind_; }
    /// Returns the number of connections that clients still had when the last run ended.
    std::size_t connections_at_end() const { return connections_at_end_; }

    // --- These methods are called by mailbox jobs.

    /// Records an input and applies it. Afterwards, the clock advances by one nanosecond even if it
    /// is paused, because InputSource::run_until() must advance past each applied input.
    void enter(Input input);
    /// Returns the number of turns so far. In each turn, the simulation runs and its outputs are
    /// delivered.
    std::uint64_t turns() const { return turns_; }
    const ClockPace& pace() const { return pace_; }
    void set_pace(ClockPace pace);
    /// The time grows with the speed, because a client's own timeouts and backoffs take real time.
    sim::Duration patience() const override;
    /// Ends the inputs of this run immediately, and closes all connections. Does nothing once the
    /// session is ending, because repeated resets could otherwise keep the session alive.
    void reset() { is_resetting_ = !over_since_; }
    Secrets& passwords() { return sockets_.passwords(); }

private:
    /// Returns the virtual time that corresponds to the wall clock.
    sim::Instant due() const;
    void await_inputs(const Gateway& gateway, sim::Instant limit);
    void limit_lag(sim::Instant now);
    bool has_to_end(sim::Instant now);

    Sockets sockets_;
    Mailbox& mailbox_;
    LiveSourceOptions options_;
    Gateway* gateway_ = nullptr;  // The gateway of the current run.
    ClockPace pace_;
    os::Stopwatch clock_;
    sim::Instant origin_ = sim::Instant::origin();  // The virtual time at which clock_ read zero.
    /// The value of clock_ at the last call of limit_lag().
    sim::Duration limited_at_ = sim::Duration::zero();
    sim::Duration behind_ = sim::Duration::zero();  // How far due() is behind the wall clock.
    sim::Duration max_behind_ = sim::Duration::zero();
    std::optional<sim::Instant> over_since_;
    std::uint64_t turns_ = 0;
    std::size_t connections_at_end_ = 0;
    bool has_skipped_ = false;  // True if the clients slept during the last turn.
    bool has_entered_ = false;  // True if enter() was called in this turn.
    bool is_resetting_ = false;
    bool is_stopping_ = false;
    double max_speed_ = 1;
};

}  // namespace assize::scenarios::serve
