#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "model/events/app_process.h"
#include "scenarios/run/fault_driver.h"
#include "scenarios/run/target/workload.h"
#include "scenarios/serve/gateway/gateway.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::serve {

/// The simulated process of one copy (instance) of the application, or of a service. Faults act on
/// the simulated process, and AppProcesses applies the same change to the real process. The
/// simulated process owns the copy's connections. run() returns after the real process has exited.
struct AppCopy final : Workload {
    AppCopy(std::uint8_t its_number, Gateway& its_gateway)
        : number(its_number), gateway(its_gateway) {}

    void run(sim::Fiber& fiber) override;
    bool shut_down() override;
    bool has_finished() const override { return is_finished; }
    /// Returns true if the real process should be running.
    bool runs() const { return process->alive() && !life.has_exited; }

    const std::uint8_t number;  // See Input::copy.
    Gateway& gateway;
    sim::Process* process = nullptr;
    /// The state of this application instance since its latest start.
    struct Life {
        sim::Instant started_at = sim::Instant::origin();
        bool has_sent = false;  // True once the instance has sent a request.
        bool is_signalled = false;
        bool has_exited = false;
    } life;
    bool is_finished = false;
    /// The number of restarts after an exit with an error. An exit during a fault resets the count.
    int restarts = 0;
    sim::Condition exited;
};

/// Owns and supervises the simulated instances (AppCopy) of the user's application. Like a service
/// manager, it restarts an instance that exits with an error. If an instance exits with an error
/// before the first fault has started, the test fails instead. It supervises the services in the
/// same way, but any exit of a service is an error.
class Application final : private sim::TraceSubscriber {
public:
    /// Adds the instances of the application to `world`, and starts them.
    /// Requires: the plan has an application. This object outlives the simulation, and the
    /// arguments stay valid as long as the simulation runs.
    Application(World& world, FaultDriver& faults, Gateway& gateway);

    /// Applies an input of the kind kAppExit or kAppEnd. An invalid input is ignored.
    void apply(const Input& input);
    static Input input_of(model::AppEnded end);

    /// Shuts down the services permanently. They outlast the copies, for the scenario's last
    /// commands.
    void stop_services();

    const std::deque<AppCopy>& copies() const { return copies_; }
    const std::deque<AppCopy>& services() const { return services_; }
    bool has_active_fault() const { return faults_.has_active_fault(); }
    /// Returns how the test of the application ended, or std::nullopt while the test is running.
    const std::optional<model::AppEnded>& end() const { return end_; }
    /// Returns the most recent time at which any instance of the application started.
    sim::Instant started_at() const { return started_at_; }
    /// Returns the number of `accepted` and `processed` lines that the application has written to
    /// its report file so far.
    std::int64_t reported() const { return reported_; }

private:
    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    void on_exit(AppCopy& copy, int status);
    void finish(model::AppEnded end);

    World& world_;
    FaultDriver& faults_;
    std::deque<AppCopy> copies_;
    std::deque<AppCopy> services_;
    std::optional<model::AppEnded> end_;
    sim::Instant started_at_ = world_.simulation().now();
    std::int64_t reported_ = 0;
};

}  // namespace assize::scenarios::serve
