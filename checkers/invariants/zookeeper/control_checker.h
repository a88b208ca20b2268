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
#include "model/facts.h"
#include "sim/facts.h"

namespace assize::checkers {

/// Compares what brokers and controllers do with the znodes. It also finds the disagreements that
/// must be gone once the faults have ended.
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

    /// Requires: all outlive this.
    ControlChecker(const sim::Trace& trace, KafkaZnodes& znodes, Violations& violations)
        : trace_(trace), znodes_(znodes), violations_(violations) {}

    void on_event(const Events& event);

    /// A belief of a running broker that differs from the znodes.
    struct Disagreement {
        Scope scope;
        std::string text;    // "broker-1 runs, but is not registered"
        sim::Instant since;  // The last change that it may be waiting for.
    };
    std::vector<Disagreement> disagreements() const;

private:
    struct Replica {
        std::optional<std::int32_t> leader = std::nullopt;  // In its role.
        sim::EventId role_taken_at{0};
        std::int32_t cached_leader = -1;
        std::int32_t version = -1;  // From the last state that made it the leader.
        sim::EventId applied_at{0};
    };
    /// The state of one process of a broker.
    struct Broker {
        std::int32_t id = -1;
        bool is_running = false;
        bool is_paused = false;
        std::int64_t epoch = -1;
        sim::EventId registered_at{0};
        std::optional<std::int32_t> active_in = std::nullopt;  // Its controller epoch.
        std::int32_t controller_epoch = -1;                    // The highest that it obeyed.
        sim::EventId obeyed_at{0};
        std::map<std::string, Replica, std::less<>> partitions = {};
    };

    void on_process(const Events& event, Broker& broker);
    void on_replica(const Events& event, Broker& broker);
    void on(const model::ControllerActivated& fact, Broker& broker);
    void on(const model::BrokerZnodeCreated& fact, Broker& broker);
    void on(const model::ControlRequestHandled& fact, Broker& broker);
    void on(const model::LeaderAndIsrSent& fact);
    void add_disagreements(const std::string& name, const Broker& broker,
                           std::vector<Disagreement>& all) const;

    const sim::Trace& trace_;
    KafkaZnodes& znodes_;
    Violations& violations_;
    std::map<sim::ProcessId, Broker> brokers_;
    sim::Instant changed_at_ = sim::Instant::origin();  // The last change of any node.
};

}  // namespace assize::checkers
