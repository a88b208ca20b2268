#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/violation.h"
#include "checkers/invariants/violation.h"
#include "checkers/invariants/zookeeper/kafka_znodes.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Compares the actions of brokers and controllers with the znodes. Also finds brokers whose state
/// differs from the znodes. Such differences must disappear after the faults have ended.
class ControlChecker {
public:
    using Events =
        EventOf<sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed,
                model::ControllerActivated, model::ControllerResigned, model::BrokerZnodeCreated,
                model::BrokerStateChanged, model::ZnodeWriteSent, model::LeaderAndIsrSent,
                model::ControlRequestHandled, model::LeaderAndIsrHandled, model::StopReplicaHandled,
                model::PartitionMetadataCached, model::UncleanElectionRequested,
                model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                model::IsrChangeProposed>;

    /// Requires: The arguments outlive this object.
    ControlChecker(const sim::Trace& trace, KafkaZnodes& znodes, Violations& violations)
        : trace_(trace), znodes_(znodes), violations_(violations) {}

    void on_event(const Events& event);

    /// A difference between the state of a running broker and the znodes.
    struct Disagreement {
        Scope scope;
        std::string text;  // For example, "broker-1 runs, but is not registered".
        /// The time of the last change that the broker may still be waiting for.
        sim::Instant since;
    };
    std::vector<Disagreement> disagreements() const;

private:
    struct Replica {
        /// The leader according to the replica's current role.
        std::optional<std::int32_t> leader = std::nullopt;
        sim::EventId role_taken_at{0};
        std::int32_t cached_leader = -1;
        /// The version of the last partition state that made this replica the leader.
        std::int32_t version = -1;
        sim::EventId applied_at{0};
    };
    /// The state of one process of a broker.
    struct Broker {
        std::int32_t id = -1;
        bool is_running = false;
        bool is_paused = false;
        std::int64_t epoch = -1;
        sim::EventId registered_at{0};
        /// The controller epoch, if this broker is an active controller.
        std::optional<std::int32_t> active_in = std::nullopt;
        /// The highest controller epoch that the broker has accepted.
        std::int32_t controller_epoch = -1;
        sim::EventId obeyed_at{0};
        std::map<std::string, Replica, std::less<>> partitions = {};
    };

    void on_process(const Events& event, Broker& broker);
    void on_replica(const Events& event, Broker& broker);
    void on(const model::ControllerActivated& event, Broker& broker);
    void on(const model::BrokerZnodeCreated& event, Broker& broker);
    void on(const model::ControlRequestHandled& event, Broker& broker);
    void on(const model::LeaderAndIsrSent& event);
    void add_disagreements(const std::string& name, const Broker& broker,
                           std::vector<Disagreement>& all) const;

    const sim::Trace& trace_;
    KafkaZnodes& znodes_;
    Violations& violations_;
    std::map<sim::ProcessId, Broker> brokers_;
    sim::Instant changed_at_ = sim::Instant::origin();  // The time of the last change on any node.
};

}  // namespace assize::checkers
