#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/kraft/kraft_checker.h"
#include "checkers/invariants/replication/committed_partitions.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"

namespace assize::checkers {

/// Determines which decisions of the KRaft controllers are committed, and checks these decisions.
/// The checks cover broker epochs, fencing, replicas that join an ISR, and metadata images.
///
/// A decision is committed once a node has applied a record with the decision's offset and epoch.
/// Until then, the decision is pending. The checker drops a pending decision if a different record
/// is committed at its offset.
class ControllerChecker {
public:
    using Events =
        EventOf<model::MetadataApplied, model::PartitionChanged, model::BrokerRegistrationAccepted,
                model::BrokerFencingChanged, model::BrokerUnregistered,
                model::WriteOperationCompleted, model::BrokerShutdownGranted>;

    ControllerChecker(PartitionHistory& shadows, const KraftChecker& quorum,
                      CommittedPartitions& partitions, Violations& violations)
        : shadows_(shadows), quorum_(quorum), partitions_(partitions), violations_(violations) {}

    void on_event(const Events& event);

    /// Returns the brokers that are unfenced in the committed metadata.
    std::vector<std::int32_t> unfenced_brokers() const;

private:
    struct PartitionDecision {
        model::PartitionChanged payload;
        PartitionShadow* partition;
    };
    using Decision = std::variant<PartitionDecision, model::BrokerRegistrationAccepted,
                                  model::BrokerFencingChanged, model::BrokerUnregistered>;
    struct Pending {
        std::int32_t epoch;
        sim::EventId decided_at;
        Decision decision;
    };
    struct Broker {
        std::int64_t epoch = -1;
        std::string incarnation = {};
        bool fenced = true;
        bool registered = false;
        sim::EventId said_at{0};
    };
    struct Applied {
        std::uint64_t digest;
        sim::EventId said_at;
    };

    /// A range of committed metadata records that all have the same epoch.
    struct Run {
        std::int64_t end;
        std::int64_t epoch;
    };

    void on(const model::MetadataApplied& payload);
    void note_committed(std::int64_t begin, Run run);
    bool was_replaced(std::int64_t offset, std::int32_t epoch) const;
    void on(const model::WriteOperationCompleted& payload);
    void on(const model::BrokerShutdownGranted& payload);

    void decide(std::int64_t offset, std::int32_t epoch, Decision decision);
    void take(std::int64_t offset, const Pending& pending, const PartitionDecision& decision);
    void take(std::int64_t offset, const Pending& pending,
              const model::BrokerRegistrationAccepted& payload);
    void take(std::int64_t offset, const Pending& pending,
              const model::BrokerFencingChanged& payload);
    void take(std::int64_t offset, const Pending& pending,
              const model::BrokerUnregistered& payload);

    void check_brokers(const model::PartitionChanged* before, const model::PartitionChanged& now,
                       sim::EventId at);

    PartitionHistory& shadows_;
    const KraftChecker& quorum_;
    CommittedPartitions& partitions_;
    Violations& violations_;
    std::multimap<std::int64_t, Pending> pending_;  // By offset.
    std::map<std::int64_t, Run> committed_;         // By start offset.
    std::map<std::int32_t, Broker> brokers_;
    std::map<std::int64_t, Applied> applied_;  // By end offset.
};

}  // namespace assize::checkers
