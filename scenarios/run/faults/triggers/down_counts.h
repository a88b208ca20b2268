#pragma once

#include <map>
#include <set>
#include <string>

#include "scenarios/run/target/world.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Counts the reasons why each process is down or paused. The counts are needed because faults can
/// overlap. For example, a process that two faults have killed restarts only after both have ended.
class DownCounts {
public:
    enum class Death : std::uint8_t { kCrash, kPowerLoss, kWipe, kShutDown };

    /// Requires: `world` outlives this object.
    explicit DownCounts(World& world) : world_(world) {}

    /// Adds one reason for the process to be down, and kills the process or starts its shutdown. A
    /// client that does not support an orderly shutdown is killed instead. kPowerLoss and kWipe
    /// affect the host even if the process is already down.
    void bring_down(const std::string& name, Death death);
    /// Removes one reason for the process to be down. If no reason is left, restarts the process.
    /// If an orderly shutdown is still in progress, the restart waits until the shutdown has
    /// finished.
    void bring_up(const std::string& name);
    /// Sends SIGTERM to a running process. An orchestrator kills a node after its grace period.
    void terminate(const std::string& name);
    /// Prevents or allows the restart of a node. Unlike a fault, a hold outlasts heal().
    void hold(const std::string& name) { held_.insert(name); }
    void release(const std::string& name);
    /// Gives a node a new IP address at its next start.
    void move(const std::string& name) { moving_.insert(name); }
    /// Returns true if the node is down, although nothing has asked for that.
    bool has_exited(const std::string& name) const {
        return !world_.is_alive(name) && should_be_running(name) && !shutting_down_.contains(name);
    }
    void freeze(const std::string& name);
    void thaw(const std::string& name);

    /// Restarts a process that is down, unless a fault still keeps it down.
    void revive_if_dead(const std::string& name);
    /// Shuts down a running node and starts it again.
    void restart(const std::string& name);
    /// Crashes all nodes that are not in `living`. They stay down even when other faults end.
    void crash_all_but(const std::set<std::string>& living);
    /// Resumes all paused processes. Restarts the nodes in `living` that are down, and the clients
    /// that a fault has brought down. Call crash_all_but() first.
    void heal(const std::set<std::string>& living);
    /// Restarts the nodes that have finished their orderly shutdown and should be running again.
    void tend();

private:
    /// Calls tend() repeatedly until no node is waiting for a restart after its shutdown.
    void await_shutdowns();
    /// Starts a process that is down. With ZooKeeper, a broker exits during startup if its previous
    /// session still exists or the ensemble is down. The broker is then restarted until it stays
    /// up, as a service manager would do.
    void start(const std::string& name);
    void supervise(const std::string& name, sim::Duration pause);
    bool should_be_running(const std::string& name) const;

    World& world_;
    std::map<std::string, int> reasons_to_be_dead_;
    std::map<std::string, int> reasons_to_be_frozen_;
    std::set<std::string> held_;
    std::set<std::string> moving_;
    std::set<std::string> supervised_;     // Processes that were started but are not running yet.
    std::set<std::string> shutting_down_;  // Processes to restart after their shutdown.
};

}  // namespace assize::scenarios
