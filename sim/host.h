#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/clock.h"
#include "sim/disk/profile.h"
#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/process.h"

namespace assize::sim {

class Disk;
class Simulation;

struct HostOptions {
    std::string name;
    ClockOptions clock = {};
    DiskProfile disk = {};
};

/// A machine: a disk, a clock, a network address (its id), and processes.
class Host : NonCopyable {
public:
    Host(Simulation& simulation, HostId id, HostOptions options);
    ~Host();

    HostId id() const { return id_; }
    const std::string& name() const { return name_; }
    Simulation& simulation() const { return simulation_; }
    Disk& disk() { return *disk_; }
    const HostClock& clock() const { return clock_; }
    bool has_power() const { return has_power_; }
    const std::vector<Process*>& processes() const { return processes_; }

    /// Creates a process on this host and starts it. Requires: the host has power.
    Process& start(std::string name, FiberBody body);

    /// Cuts the power: kills all processes, keeps synced data and a part of the unsynced data on
    /// the disk, and stops receiving. Does nothing without power.
    void lose_power();
    /// Restores power. Does not start any process. Does nothing with power.
    void restore_power();
    /// Replaces the machine by one with an empty disk and kills all processes. The power stays on
    /// or off as before.
    void wipe();

    void jump_wall_clock(Duration by);
    void set_wall_drift(Drift drift);

private:
    void kill_processes(Death death);

    Simulation& simulation_;
    const HostId id_;
    const std::string name_;
    HostClock clock_;
    std::unique_ptr<Disk> disk_;
    bool has_power_ = true;
    std::vector<Process*> processes_;
};

}  // namespace assize::sim
