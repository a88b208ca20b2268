#pragma once

#include <cstdint>
#include <deque>
#include <exception>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "sim/disk/page_pool.h"
#include "sim/host.h"
#include "sim/id.h"
#include "sim/invariant.h"
#include "sim/kernel/scheduler.h"
#include "sim/network/profile.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {

class Network;

struct SimulationOptions {
    std::uint64_t seed = 0;
    kernel::ReadyOrder ready_order = kernel::ReadyOrder::kFifo;
    /// For kPriority: see kernel::ReadyQueue::Options::changes.
    std::vector<std::uint64_t> priority_changes = {};
    LinkProfile link = {};       // Default for all links.
    std::string reproduce = {};  // Command that reproduces this run, for error messages.
    Duration date_shift = Duration::zero();  // Added to the wall clock of each host.
};

/// Thrown when an exception left a process and ended the simulation. what() names the process, the
/// time and the last event; cause() is the exception itself.
class ProcessFailure : public std::runtime_error {
public:
    ProcessFailure(const std::string& what, std::exception_ptr cause)
        : std::runtime_error(what), cause_(std::move(cause)) {}

    const std::exception_ptr& cause() const { return cause_; }

private:
    std::exception_ptr cause_;
};

/// Thrown when virtual time no longer advances. what() names the time and a process that loops.
class Livelock : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

/// A simulated world: hosts, their processes, the network between them and one virtual time.
///
/// A run depends only on the options and on the code that sets it up: the same seed gives the same
/// trace, byte for byte. A thread can run several simulations one after another, but only one can
/// exist in it at a time.
class Simulation final : public InvariantContext, NonCopyable {
public:
    explicit Simulation(SimulationOptions options);
    /// Kills all fibers; destructors on their stacks run.
    ~Simulation() override;

    Host& add_host(HostOptions options);
    Host& host(HostId id) { return *hosts_[id.value()]; }
    std::size_t hosts() const { return hosts_.size(); }
    Process& process(ProcessId id) { return *processes_[id.value()]; }
    Network& network() { return *network_; }
    PagePool& pages() { return pages_; }
    Trace& trace() { return trace_; }
    kernel::Scheduler& scheduler() { return scheduler_; }

    Instant now() const { return scheduler_.now(); }
    /// Returns the random stream with that name. Call it once and keep the stream.
    Random random(std::string_view name) const { return random_.split(name); }

    /// Runs all events up to and including `limit`; then now() is `limit`.
    /// Throws ProcessFailure if an exception leaves a process; the simulation does nothing after
    /// that.
    /// Requires: not called from inside a fiber.
    void run_until(Instant limit);
    /// Makes run_until() throw Livelock if fibers keep waiting and waking at one instant.
    void stop_at_livelock() { scheduler_.stop_at_livelock(); }
    void run_for(Duration duration) { run_until(now() + duration); }
    /// Runs until no event is left; now() is then the time of the last event.
    void run_until_idle() { run_until(Instant::never()); }

    /// Calls `action` at an instant, outside of all fibers. It must not wait and should be short.
    /// An exception that leaves it ends the simulation like one that leaves a process.
    /// Requires: `at` is not in the past.
    void at(Instant at, std::function<void()> action);

    /// Adds an event that belongs to no process: about a host, or about the network.
    template <Payload F>
    EventId emit(const F& event, const About& about) {
        return trace_.emit(now(), std::nullopt, event, about);
    }

    /// Called by Host.
    Process& add_process(Host& host, std::string name, FiberBody body);

    /// Kills all processes and unwinds their fibers while the objects that they use still exist. No
    /// other call may follow. For owners of such objects; the destructor calls it, too.
    void end();

    std::string where() const override;

private:
    static void run_action(void* simulation, std::uint64_t slot) noexcept;

    const SimulationOptions options_;
    const InvariantContext* witness_before_;
    Random random_;
    Trace trace_;
    PagePool pages_;                             // Of all disks.
    std::deque<std::function<void()>> actions_;  // Passed to at(), by slot.
    std::vector<std::uint64_t> actions_free_;
    std::vector<std::unique_ptr<Host>> hosts_;
    std::vector<std::unique_ptr<Process>> processes_;
    std::unique_ptr<Network> network_;
    kernel::Scheduler scheduler_;  // Destroyed first: fibers unwind while the others still exist.
};

}  // namespace assize::sim
