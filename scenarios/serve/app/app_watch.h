#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/serve/app/missing_outputs.h"
#include "scenarios/serve/gateway/real_clients.h"
#include "scenarios/serve/sockets/live_source.h"

namespace assize::scenarios::serve {

/// Decides when the test of the application ends, by the rules in
/// docs/internals/sessions.md#catching-up. This class only reads the simulation. Its
/// decisions are recorded as inputs, so a replay does not need it.
class AppWatch {
public:
    /// Requires: `clients` has an application. The arguments outlive this object.
    AppWatch(const RealClients& clients, const LiveSource& source)
        : clients_(clients), source_(source) {}

    /// Checks whether the test should end, and returns a kAppEnd input if so. If the application
    /// has caught up and only faults without a duration are still active, returns a kHeal input to
    /// end these faults. Call this method often, until the application has ended.
    std::optional<Input> look(bool are_services_ready);

    /// Returns true if the listings should run, because the decision needs their current output.
    bool wants_listings() const { return wants_listings_; }
    void on_listed(Listings listings);
    /// Takes the output of the listings after the setup. These lines are no outputs.
    void on_seeded(Listings listings) { seeded_ = std::move(listings); }

private:
    /// The state of the application at one call of look().
    struct State {
        bool has_fetched;   // It has fetched all records that its input has so far.
        bool is_done;       // Its input is complete, and it has fetched and committed all of it.
        bool seems_done;    // It is done, or it has fetched everything and needs no commits.
        bool is_busy;       // Input or a transaction is unfinished, or it may repeat a request.
        bool expects_more;  // More input will come, or a fault will start or end.
        bool is_awaited;    // One of its consumers still has to regain its place in a group.
        bool is_starting;   // One of its copies has not finished starting.
        bool has_repeated;  // See has_repeated_outputs().
        /// The time without an output for which a missing output is waited for.
        std::optional<sim::Duration> wait_for_outputs;

        bool operator==(const State&) const = default;
    };
    void plan_next_look(const State& state);
    bool has_lasting_failure(bool is_disturbed);
    /// `quiet` is the least time without output after which the application has caught up.
    std::optional<Input> end_by_state(const State& state, sim::Duration quiet);
    /// Returns the end of the test if the application has made no progress for its timeout.
    std::optional<Input> end_by_timeout(const State& state);
    /// Returns `end` once no late output is to be expected. Until then, returns kOnlyWatching once.
    std::optional<Input> end_after_watching(const State& state, model::AppEnded end);
    /// Returns true if the application has had no output for longer than it usually pauses.
    bool is_quiet_for(sim::Duration least) const;
    void note_outputs(bool is_disturbed);
    bool has_waited_for_outputs(const State& state) const;
    /// Scales a time by the speed of the clock, because the application works in real time.
    sim::Duration scaled(sim::Duration time) const;

    const RealClients& clients_;
    const LiveSource& source_;
    std::optional<sim::Instant> began_;  // Since when the first request has been due.
    /// The time of the first look, which follows the start of the services and the setup.
    std::optional<sim::Instant> tested_since_;
    bool is_only_watching_ = false;
    std::optional<State> last_state_;
    sim::Instant state_since_ = sim::Instant::origin();
    Listings listings_;
    Listings seeded_;
    bool wants_listings_ = false;
    sim::Instant listed_at_ = sim::Instant::origin();
    /// The time of the last new output, or the last time at which the application was disturbed.
    sim::Instant changed_at_ = sim::Instant::origin();
    sim::Instant next_look_ = sim::Instant::origin();
    /// The time of the last output, or of the last sign that more work is coming.
    sim::Instant busy_at_ = sim::Instant::origin();
    /// The last time at which the cluster was healthy or a fault was active. The time limit for
    /// the recovery of the cluster counts from here.
    sim::Instant may_recover_from_ = clients_.began();
    sim::Instant without_failure_at_ = clients_.began();  // See has_lasting_failure().
    std::int64_t outputs_ = 0;
    std::int64_t faults_begun_ = 0;
    /// The time of the application's last output. The time is cleared during a disturbance such as
    /// a fault or a rebalance, so that the resulting delay does not count for `longest_pause_`.
    std::optional<sim::Instant> output_at_;
    sim::Duration longest_pause_ = sim::Duration::zero();  // The longest time between two outputs.
};

}  // namespace assize::scenarios::serve
