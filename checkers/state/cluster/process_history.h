#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/disk/facts.h"
#include "sim/facts.h"
#include "sim/network/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The start, end, pause and resumption of a process.
using ProcessEvents =
    EventOf<sim::ProcessStarted, sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed>;
/// The faults that may change or remove bytes on a disk.
using DiskDamageEvents =
    EventOf<sim::HostLostPower, sim::HostWiped, sim::BytesCorrupted, sim::WriteMisdirected>;
/// All events of the simulated processes, hosts, disks and network.
using WorldEvents = EventOfAll<sim::ProcessAndHostFacts, sim::DiskFacts, sim::NetworkFacts>;

/// The history of all processes of a run: their starts, ends, pauses and connections, the faults of
/// their hosts, and the nodes that they run.
class ProcessHistory {
public:
    /// The events that show which node a process runs.
    using NodeEvents = EventOf<model::BatchAppended, model::LogCreated, model::LogLoaded,
                               model::BecameLeader, model::BecameFollower, model::KraftStarted,
                               model::LogDirectoryFailed, model::ZabStarted>;
    using Events =
        EventOfAll<ProcessEvents, DiskDamageEvents, NodeEvents,
                   EventOf<sim::DiskFaultStruck, sim::FileSyncFailed, sim::WallClockJumped,
                           sim::ConnectionOpened, sim::ConnectionRefused, model::BrokerStateChanged,
                           model::NodeFailed, model::BrokerRegistrationAccepted>>;

    /// A broker, a controller or a ZooKeeper server. It has the last event of each kind since its
    /// process was identified.
    struct Node {
        std::optional<sim::ProcessId> process;
        std::optional<sim::HostId> host;
        std::optional<sim::EventId> died_at;
        std::optional<sim::EventId> lost_power_at;  // Even if it was not running.
        std::optional<sim::EventId> wiped_at;
        /// Bit rot, a misdirected write, or a sync that failed or had no effect.
        std::optional<sim::EventId> disk_erred_at;
    };
    struct Death {
        sim::Death how;
        sim::Instant at;
        sim::EventId event;
    };
    struct Process {
        std::optional<sim::ProcessId> id;  // None, like the host, if the process never ran.
        std::optional<sim::HostId> host;
        bool alive = false;
        bool paused = false;
        std::vector<sim::Instant> starts;
        std::vector<Death> deaths;
        sim::Instant paused_since = sim::Instant::origin();
        sim::Duration paused_for = sim::Duration::zero();  // In total, without the current pause.
        /// The first failure of the latest incarnation, such as "disk full".
        std::string failure;

        std::vector<sim::EventId> connected_at;  // For each connection that it opened.
        /// The last connection that each host has refused to it.
        std::map<sim::HostId, sim::EventId, std::less<>> refused_by;

        /// The first such fault of its host, even while the process was down.
        std::optional<sim::EventId> lost_power_at;
        std::optional<sim::EventId> wiped_at;
        bool has_false_syncs = false;       // Its disk reported syncs that had no effect ...
        bool has_lost_synced_data = false;  // ... and lost power afterwards.
        /// The files with a flipped bit that Kafka does not repair, since the last wipe.
        std::set<std::string> corrupt_files;
        sim::Duration clock_jumps = sim::Duration::zero();  // In total, in both directions.
        bool has_clock_gone_back = false;

        /// Returns true if the process has ended, and has not been started again.
        bool is_dead() const { return !alive && !deaths.empty(); }
        /// Returns why the process is dead: "disk full", "crashed". Empty if it is not dead.
        std::string why_down() const;
        /// Returns true if the process runs on after a failure, such as a failed log directory.
        bool runs_after_failure() const { return alive && !failure.empty(); }
        bool has_connected_between(sim::EventId from, sim::EventId to) const;
    };

    /// The trace must outlive this object.
    explicit ProcessHistory(const sim::Trace& trace) : trace_(trace) {}
    ProcessHistory(const ProcessHistory&) = delete;
    ProcessHistory& operator=(const ProcessHistory&) = delete;

    void on_event(const Events& event);

    /// Returns a process that never ran if the name is unknown.
    const Process& find(std::string_view name) const;
    const Process& find(sim::ProcessId id) const { return find(trace_.name(id)); }
    bool is_running(std::string_view name) const {
        const Process& process = find(name);
        return process.alive && !process.paused;
    }

    /// Returns a broker or a controller. It has no events if the id is unknown.
    const Node& node(model::BrokerId id) const;
    /// Returns a ZooKeeper server. Servers and brokers may have equal ids.
    const Node& zookeeper(std::int32_t id) const;
    /// Returns the brokers and controllers whose disk an event has wiped.
    std::vector<model::BrokerId> wiped_by(sim::EventId event) const;
    /// Returns the last registration of a broker after an unclean shutdown, which removes the
    /// broker from all ELRs (KIP-966).
    ///
    /// This follows from processes and faults, not from the claims of brokers or controllers. A
    /// shutdown is clean if the broker had been running, its process ended by itself without an
    /// error, and no fault hit its disk between the start of the process and the next registration.
    std::optional<sim::EventId> unclean_registration_of(model::BrokerId broker) const;

private:
    /// A process, and the state that is needed only to update the history.
    struct Entry : Process {
        Node* node = nullptr;
        std::optional<model::BrokerId> broker;
        bool has_served = false;  // The broker of the latest incarnation has been running.
        bool has_fault = false;   // The latest incarnation has failed, or a fault hit its disk.
        bool was_clean = false;   // Its last shutdown.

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
    std::map<std::string, Entry, std::less<>> by_name_;
    std::vector<Entry*> by_id_;  // Null until the process has an event.
    std::map<model::BrokerId, Node> nodes_;
    std::map<std::int32_t, Node> zookeepers_;
    std::map<model::BrokerId, sim::EventId> unclean_registrations_;
};

}  // namespace assize::checkers
