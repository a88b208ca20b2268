#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// liveness.cluster-recovers: after healing, all nodes that should run serve again, and each
/// partition has a leader and all its running replicas in sync. With ZooKeeper, the brokers
/// also come to agree with the znodes (`brokers_agree_with_znodes`).
/// Vacuous if no fault occurred. Undecided if the run ended before the healing did.
class ClusterRecovers final : public PropertyChecker {
public:
    using Events = EventOf<model::FaultBegan, model::HealingEnded>;

    /// Requires: `run` outlives this object.
    explicit ClusterRecovers(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    bool is_pending(const RunState&) const override { return !disagreements().empty(); }

private:
    using Names = std::set<std::string, std::less<>>;

    Names leaderless() const;
    std::vector<ControlChecker::Disagreement> disagreements() const;
    Violation violation_of(const ControlChecker::Disagreement& disagreement) const;
    Violation violation_of(Scope scope, sim::EventId at) const;
    void tell(PropertyVerdict& verdict, const Scope& scope) const;

    const RunState& run_;
    std::int64_t faults_ = 0;
    sim::EventId last_fault_{0};
    Names brokers_;     // Impaired at the end of healing.
    Names partitions_;  // The same.
    Names leaderless_;  // At that time, according to the metadata.
};

}  // namespace assize::checkers
