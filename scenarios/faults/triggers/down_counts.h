#pragma once

#include <map>
#include <set>
#include <string>

#include "scenarios/target/world.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Counts the reasons for which each process is down or paused. Faults can overlap: a process that
/// two faults have killed restarts after both have ended.
class DownCounts {
public:
    enum class Death : std::uint8_t { kCrash, kPowerLoss, kWipe, kShutDown };

    /// Requires: `world` outlives this object.
    explicit DownCounts(World& world) : world_(world) {}

    /// Kills a process or starts its shutdown. Clients that cannot shut down are killed. A process
    /// that is down already can still lose its power or its disk.
    void bring_down(const std::string& name, Death death);
    /// Removes one reason. Restarts the process if none is left, as soon as an orderly shutdown has
    /// ended.
    void bring_up(const std::string& name);
    void freeze(const std::string& name);
    void thaw(const std::string& name);

    /// Restarts a process that has ended by itself, not because of a fault.
    void revive_if_dead(const std::string& name);
    /// Shuts down a running node and starts it again.
    void restart(const std::string& name);
    /// Crashes all nodes but those in `living`. Faults that end later do not start them again.
    void crash_all_but(const std::set<std::string>& living);
    /// Resumes all processes. Starts the nodes in `living` that are down, and the clients that a
    /// fault has brought down. Call crash_all_but() before.
    void heal(const std::set<std::string>& living);
    /// Restarts the nodes that have ended their orderly shutdown and are to run again.
    void tend();

private:
    /// Calls tend() until each node that is to run again has ended its orderly shutdown and
    /// restarted.
    void await_shutdowns();
    /// Starts a process that is down. With ZooKeeper, a broker exits at its start while the session
    /// of its last process exists, or while the ensemble is down. It is then started again, as a
    /// service manager does, until it runs.
    void start(const std::string& name);
    void supervise(const std::string& name, sim::Duration pause);
    bool should_be_running(const std::string& name) const;

    World& world_;
    std::map<std::string, int> reasons_to_be_dead_;
    std::map<std::string, int> reasons_to_be_frozen_;
    std::set<std::string> supervised_;     // Started, and not running yet.
    std::set<std::string> shutting_down_;  // To be restarted after their shutdown.
};

}  // namespace assize::scenarios
