#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/network/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The start, end, pause and resumption of a process.
using ProcessEvents =
    EventOf<sim::ProcessStarted, sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed>;
/// The faults that may change or remove bytes on a disk.
using DiskDamageEvents =
    EventOf<sim::HostLostPower, sim::HostWiped, sim::BytesCorrupted, sim::WriteMisdirected>;
/// All events of the simulated processes, hosts, disks and network.
using WorldEvents = EventOfAll<sim::ProcessAndHostEvents, sim::DiskEvents, sim::NetworkEvents>;

/// The history of all processes of a run: their starts, ends, pauses and connections, the faults of
/// their hosts, and the nodes that they run.
class ProcessHistory : sim::NonCopyable {
public:
    /// The events that show which node a process runs.
    using NodeEvents = EventOf<model::BatchAppended, model::LogCreated, model::LogLoaded,
                               model::BecameLeader, model::BecameFollower, model::KraftStarted,
                               model::LogDirectoryFailed, model::ZabStarted>;
    using Events = EventOfAll<
        ProcessEvents, DiskDamageEvents, NodeEvents,
        EventOf<sim::DiskFaultFired, sim::FileSyncFailed, sim::WallClockJumped,
                sim::ConnectionOpened, sim::ConnectionRefused, model::BrokerStateChanged,
                model::NodeFailed, model::NodeKilled, model::BrokerRegistrationAccepted>>;

    /// A broker, a controller or a ZooKeeper server. Each field whose name ends in `_at` holds the
    /// last event of its kind. An event is not recorded if it happens before we know which process
    /// runs the node.
    struct Node {
        std::optional<sim::ProcessId> process;
        std::optional<sim::HostId> host;
        std::optional<sim::EventId> died_at;
        /// The last power loss of the node's host, even if the node was not running at the time.
        std::optional<sim::EventId> lost_power_at;
        std::optional<sim::EventId> wiped_at;
        /// The last bit rot, misdirected write, or sync that failed or had no effect.
        std::optional<sim::EventId> disk_erred_at;
    };
    struct Death {
        sim::Death how;
        sim::Instant at;
        sim::EventId event;
    };
    struct Process {
        /// `id` and `host` are std::nullopt if the process never ran.
        std::optional<sim::ProcessId> id;
        std::optional<sim::HostId> host;
        bool alive = false;
        bool paused = false;
        std::vector<sim::Instant> starts;
        std::vector<Death> deaths;
        sim::Instant paused_since = sim::Instant::origin();
        /// The total time of all pauses, excluding the current pause.
        sim::Duration paused_for = sim::Duration::zero();
        /// The first failure of the latest incarnation, such as "disk full".
        std::string failure;
        bool is_killed = false;  // True if the orchestrator has stopped the latest incarnation.

        /// The events at which the process opened a connection.
        std::vector<sim::EventId> connected_at;
        /// For each host, the last event in which the host refused a connection from this process.
        std::map<sim::HostId, sim::EventId, std::less<>> rejected_by;

        /// The first power loss and the first wipe of the host, even if the process was down at the
        /// time.
        std::optional<sim::EventId> lost_power_at;
        std::optional<sim::EventId> wiped_at;
        /// True if the disk has ever been full, wiped, damaged or hit by another fault. A power
        /// loss does not count, because every node must be able to start after one.
        bool had_disk_fault = false;
        /// True if the disk reported success for syncs that had no effect.
        bool has_false_syncs = false;
        /// True if the host lost power after a sync that had no effect.
        bool has_lost_synced_data = false;
        /// The corrupt files that Kafka cannot repair. The set is cleared when the disk is wiped.
        std::set<std::string> corrupt_files;
        /// The sum of the absolute sizes of all clock jumps.
        sim::Duration clock_jumps = sim::Duration::zero();

        /// Returns true if the process has ended, and has not been started again.
        bool is_dead() const { return !alive && !deaths.empty(); }
        bool has_restarted() const { return starts.size() > 1; }
        /// Returns why the process is dead, such as "disk full" or "crashed". Returns an empty
        /// string if the process is not dead.
        std::string why_down() const;
        /// Returns true if the process is still running after a failure, such as a failed log
        /// directory.
        bool runs_after_failure() const { return alive && !failure.empty(); }
        bool has_connected_between(sim::EventId from, sim::EventId to) const;
    };

    /// The trace must outlive this object.
    explicit ProcessHistory(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns the process with this name. For an unknown name, returns an empty Process.
    const Process& find(std::string_view name) const;
    const Process& find(sim::ProcessId id) const { return find(trace_.name(id)); }
    bool is_running(std::string_view name) const {
        const Process& process = find(name);
        return process.alive && !process.paused;
    }

    /// Returns a broker or a controller. For an unknown id, returns an empty Node.
    const Node& node(model::BrokerId id) const;
    /// Returns the ZooKeeper server with this id. The ids of ZooKeeper servers are independent of
    /// broker ids.
    const Node& zookeeper(std::int32_t id) const;
    /// Returns the brokers and controllers whose disks were wiped by `event`.
    std::vector<model::BrokerId> wiped_by(sim::EventId event) const;
    /// Returns the last registration of a broker after an unclean shutdown, which removes the
    /// broker from all ELRs (KIP-966).
    ///
    /// The result is derived from processes and faults, not from what brokers or controllers
    /// report. A shutdown is clean if three conditions hold. The broker had reached the running
    /// state. Its process exited by itself without an error. No fault hit its disk between the
    /// start of the process and the next registration.
    std::optional<sim::EventId> unclean_registration_of(model::BrokerId broker) const;

private:
    /// A process, and the state that is needed only to update the history.
    struct Entry : Process {
        Node* node = nullptr;
        std::optional<model::BrokerId> broker;
        bool has_served = false;  // The broker of the latest incarnation has been running.
        /// True if the process has failed, or a fault has hit its disk, since the process last
        /// started.
        bool has_fault = false;
        bool was_clean = false;  // True if the last shutdown was clean.

        void note_fault() {
            has_fault = true;
            was_clean = false;
        }
    };

    Entry& entry_of(sim::ProcessId id);
    Node* node_in(const NodeEvents& event);
    void on_process(const ProcessEvents& event, Entry& process);
    void on_activity(const Events& event, Entry& process);
    void on_host(const Events& event, Entry& process);

    const sim::Trace& trace_;
    sim::CachedMap<std::string, Entry> by_name_;
    /// Indexed by process id. An entry is null until an event mentions the process.
    std::vector<Entry*> by_id_;
    std::map<model::BrokerId, Node> nodes_;
    std::map<std::int32_t, Node> zookeepers_;
    std::map<model::BrokerId, sim::EventId> unclean_registrations_;
};

}  // namespace assize::checkers
