#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks liveness.cluster-recovers: after healing, every node that should be running must serve
/// requests again. Each partition must have a leader, and all its running replicas must be in sync.
/// With ZooKeeper, the brokers' state must also match the znodes (`brokers_agree_with_znodes`).
///
/// The guarantee is not exercised if no fault occurred. The result is undecided if the run ended
/// during healing.
class ClusterRecovers final : public PropertyChecker {
public:
    using Events = EventOf<model::FaultBegan, model::HealingEnded>;

    /// Requires: `run` must outlive this object.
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
    Names brokers_;     // The brokers that had not recovered when healing ended.
    Names partitions_;  // The partitions that had not recovered when healing ended.
    /// The partitions that had no leader when healing ended, according to the metadata.
    Names leaderless_;
};

}  // namespace assize::checkers
