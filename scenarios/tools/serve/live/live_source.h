#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "scenarios/os/stopwatch.h"
#include "scenarios/tools/serve/gateway/input_source.h"
#include "scenarios/tools/serve/live/mailbox.h"
#include "scenarios/tools/serve/live/sockets.h"

namespace assize::scenarios::serve {

/// The relation of virtual time to real time. It changes no event, and so is not recorded.
struct ClockPace {
    static constexpr double kSpeedMin = 0.01;
    static constexpr double kSpeedMax = 1000;
    double speed = 1;  // Virtual seconds in a real one.
    bool is_paused = false;
};

struct LiveSourceOptions {
    double speed = 1;
    bool starts_paused = false;  // Only the first cluster.
    /// Called for each cluster: when it is ready for clients, and after its last event.
    std::function<void()> on_ready;
    std::function<void()> on_end;
    /// Called periodically. Returns true to end the session.
    std::function<bool()> is_over;
    /// Returns true once the user or a limit has asked for the end: see Input::Kind::kStop.
    std::function<bool()> is_stopping;
    sim::Duration stuck_after = sim::Duration::seconds(60);  // Real time.
    bool has_command = false;
    /// Called periodically. Returns the inputs that come from the processes of the application.
    std::function<std::vector<Input>()> poll;
    /// Called when the simulation has run, before clients get its outputs.
    std::function<void()> on_turn;
    std::function<std::uint8_t(int)> copy_at;  // See Sockets.
    /// Called before the requests of each turn, and with true after the end of the session. Returns
    /// the news of the report.
    std::function<std::vector<Input>(bool)> take_report;
    /// Called for each input, before it is applied.
    std::function<void(const Input&)> record;
    /// Called with true before the jobs of the mailbox, which can take long, and with false after.
    std::function<void(bool)> on_jobs;
};

/// Inputs from real sockets and from the jobs of a mailbox. Lets virtual time follow the wall
/// clock. On a busy machine it falls behind, and then catches up at twice the pace: clients could
/// not keep a faster one. It can serve several runs, one after the other.
class LiveSource final : public InputSource {
public:
    /// Requires: `mailbox` outlives this object.
    LiveSource(std::vector<ListeningPort> ports, SocketSecurity security, Mailbox& mailbox,
               LiveSourceOptions options);

    void on_ready(Gateway& gateway) override;
    void on_end() override { options_.on_end(); }
    /// Returns after at most 10 ms of real time, also while the clock is paused.
    void run_until(Gateway& gateway, sim::Instant limit) override;
    /// Returns true from reset() until the next cluster is ready.
    bool is_resetting() const { return is_resetting_; }
    /// Returns the most that the current cluster has been behind the wall clock, at speed 1.
    sim::Duration behind_most() const { return behind_most_; }
    /// Returns the number of connections that clients still had when the last run ended.
    std::size_t connections_at_end() const { return connections_at_end_; }

    // --- For jobs.

    /// Records an input and applies it. Even a paused clock then advances by a nanosecond.
    void enter(Input input);
    /// Returns the number of times that the simulation has run and its outputs were delivered.
    std::uint64_t turns() const { return turns_; }
    const ClockPace& pace() const { return pace_; }
    void set_pace(ClockPace pace);
    /// Returns the virtual time without progress after which a client is stuck. Its own timeouts
    /// and backoffs take real time, so a higher speed makes that longer.
    sim::Duration patience() const;
    /// Ends the inputs of this run at once, and closes all connections. Does nothing once the
    /// session is over, which repeated resets would otherwise prolong.
    void reset() { is_resetting_ = !over_since_; }
    Secrets& passwords() { return sockets_.passwords(); }

private:
    /// Returns the virtual time that corresponds to the wall clock.
    sim::Instant due() const;
    void limit_lag(sim::Instant now);
    bool has_to_end(sim::Instant now);

    Sockets sockets_;
    Mailbox& mailbox_;
    LiveSourceOptions options_;
    Gateway* gateway_ = nullptr;  // Of the current run.
    ClockPace pace_;
    Stopwatch clock_;
    sim::Instant origin_ = sim::Instant::origin();  // The virtual time at which clock_ read zero.
    sim::Duration limited_at_ = sim::Duration::zero();  // By clock_: the last limit_lag().
    sim::Duration behind_ = sim::Duration::zero();      // Of due(), to the wall clock.
    sim::Duration behind_most_ = sim::Duration::zero();
    std::optional<sim::Instant> over_since_;
    std::uint64_t turns_ = 0;
    std::size_t connections_at_end_ = 0;
    bool has_entered_ = false;  // In this turn.
    bool is_resetting_ = false;
    bool is_stopping_ = false;
    double speed_most_ = 1;
};

}  // namespace assize::scenarios::serve
