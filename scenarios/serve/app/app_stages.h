#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/serve/app/app_processes.h"
#include "scenarios/serve/app/app_watch.h"

namespace assize::scenarios::serve {

/// Takes the real programs of a session through their stages. The services start one after the
/// other, the setup runs, and the connectors start. The application and the load then run until the
/// test ends. At last the listings and the check run, and the services stop. Whatever matters for
/// the verdict becomes an input, so a replay does not need this class.
class AppStages {
public:
    /// Holds the programs that have to wait.
    /// Requires: The arguments outlive this object, and `processes` has started nothing.
    AppStages(const AppPlan& plan, CommandRunner& runner, Programs& programs,
              AppProcesses& processes);

    /// Does whatever is due, and returns the inputs. Call this method often. If `is_in_hurry` is
    /// true, the last commands are left out.
    std::vector<Input> advance(const RealClients& clients, AppWatch& watch, bool is_in_hurry);
    /// Lets the relay refuse the connections to the services that are down.
    void close_ports(const Application& app);
    /// Returns true once the last commands have run, and all services have ended.
    bool is_over(const Application& app) const;
    /// Returns the time on the clock of the command at which the application was first started.
    std::optional<sim::Duration> test_began_at() const { return test_began_at_; }
    /// Returns true if the test has ended before the application was ready for the load.
    bool has_missed_load() const { return has_missed_load_; }
    /// Returns the services that have kept their ports open although a fault had stopped them.
    const std::set<std::string>& survivors() const { return survivors_; }

private:
    enum class Stage : std::uint8_t {
        kServices,
        kSetup,
        kSeededLines,
        kConnectors,
        kTest,
        kLastCommands,
        kOver
    };
    struct Task {
        sim::Duration started_at;  // See CommandRunner::elapsed().
        std::optional<std::string> start_error;
        ProgramSpec spec;
    };
    /// The state of the latest real process of a service.
    struct Readiness {
        std::optional<sim::IncarnationId> incarnation = std::nullopt;
        sim::Duration since = sim::Duration::zero();
        bool is_listening = false;
        bool is_ready = false;
        bool is_paused = false;  // True also while a fault shuts it down.
    };

    /// Returns true if there is no command for readiness, or if it has just succeeded as `task`.
    bool passes_probe(std::uint8_t task, const std::optional<ReadyPlan>& ready);
    void end_probe(std::uint8_t task);
    /// Returns true if the application is ready for the load.
    bool probe_app();
    /// Returns an input that ends the test if a service has not become ready in time.
    std::optional<Input> watch_services(const Application& app);
    bool are_services_ready() const;
    void start_services();
    std::optional<Input> run_setup();
    std::optional<Input> start_connectors(const ConnectStatus& status);
    void begin_test();
    std::vector<Input> run_test(AppWatch& watch);
    std::vector<Input> run_last_commands(const Application& app);
    std::optional<Listings> run_listings();

    /// Starts the task unless it runs. Returns its outcome once it has ended or was killed.
    std::optional<CommandOutcome> run_task(std::uint8_t number, const std::string& command,
                                           model::AppCommand role);
    void kill_tasks();

    const AppPlan& plan_;
    const std::vector<std::string> listings_ = listings_of(plan_);
    CommandRunner& runner_;
    Programs& programs_;
    AppProcesses& processes_;
    Stage stage_ = Stage::kServices;
    std::map<std::uint8_t, Readiness> services_;
    std::map<std::uint8_t, Task> tasks_;  // The tasks that run.
    Listings listed_;                     // The listings that have ended in the current round.
    std::map<std::uint8_t, sim::Duration> next_probes_;  // By task.
    bool has_load_ended_ = !plan_.load;
    std::optional<sim::Duration> connectors_since_;
    bool has_missed_load_ = false;
    std::optional<sim::Duration> ended_at_;  // The time at which the last copy had exited.
    bool has_listed_at_end_ = false;
    std::optional<sim::Duration> test_began_at_;
    std::set<std::string> survivors_;
};

}  // namespace assize::scenarios::serve
