#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "model/facts/app_process.h"
#include "scenarios/run/fault_driver.h"
#include "scenarios/target/workload.h"
#include "scenarios/tools/serve/gateway/gateway.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::serve {

/// The simulated process of one copy of the application. Faults act on it, and the real process
/// follows. It carries the connections of the copy, and returns after the copy's exit.
struct AppCopy final : Workload {
    AppCopy(std::uint8_t its_number, const Gateway& its_gateway)
        : number(its_number), gateway(its_gateway) {}

    void run(sim::Fiber& fiber) override;
    bool shut_down() override;
    bool has_finished() const override { return is_finished; }
    /// Returns true if the real process is to exist.
    bool runs() const { return process->alive() && !life.has_exited; }

    const std::uint8_t number;  // From 1.
    const Gateway& gateway;
    sim::Process* process = nullptr;
    /// The state of its latest incarnation.
    struct Life {
        bool has_sent = false;  // A request.
        bool is_signalled = false;
        bool has_exited = false;
    } life;
    bool is_finished = false;
    int restarts = 0;  // After exits with an error, since the last one during a fault.
    sim::Condition exited;
};

/// The copies of the application in the simulation, and their supervisor. Like a service manager,
/// it restarts a copy that exits with an error, but only once a fault has begun.
class Application final : private sim::TraceSubscriber {
public:
    /// Adds the copies to the world, and starts them. Requires: the plan has an application; this
    /// object outlives the simulation, and the arguments its last run.
    Application(World& world, FaultDriver& faults, const Gateway& gateway);

    /// Applies an input of the kind kAppExit or kAppEnd. Ignores an invalid one.
    void apply(const Input& input);
    static Input input_of(model::AppEnded end);

    const std::deque<AppCopy>& copies() const { return copies_; }
    /// Returns none while the trial of the application goes on.
    const std::optional<model::AppEnded>& end() const { return end_; }
    /// Returns the time of the last start of any copy.
    sim::Instant started_at() const { return started_at_; }
    /// Returns the number of outputs that it has reported so far.
    std::int64_t reported() const { return reported_; }

private:
    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    void on_exit(AppCopy& copy, int status);
    void finish(model::AppEnded end);

    World& world_;
    FaultDriver& faults_;
    std::deque<AppCopy> copies_;
    std::optional<model::AppEnded> end_;
    sim::Instant started_at_ = world_.simulation().now();
    std::int64_t reported_ = 0;
};

}  // namespace assize::scenarios::serve
