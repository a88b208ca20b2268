#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/caveats/stuck_nodes.h"
#include "checkers/contract/property.h"
#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// liveness.cluster-recovers: after healing, all nodes that should run serve again, and each
/// partition has a leader.
///
/// There are caveats: most voters of the quorum are down, all members of a partition's ISR and ELR
/// are down, or a node needs an operator (StuckNodes). Then nothing is promised, and the
/// verdict is undecided with the caveat as its reason.
/// Vacuous if no fault occurred. Undecided if the run ended before the healing did.
class ClusterRecovers final : public PropertyChecker {
public:
    using Events = EventOfAll<StuckNodes::Events,
                              EventOf<model::FaultBegan, model::PhaseBegan, model::HealingEnded>>;

    /// Requires: the arguments outlive this object.
    ClusterRecovers(const sim::Trace& trace, const Contract& contract)
        : contract_(contract), stuck_(trace) {}

    void on_event(const Events& event);
    PropertyVerdict finish(const Contract& contract) override;

private:
    struct Healing {
        sim::EventId began_at{0};
        sim::Instant began = sim::Instant::origin();
        std::optional<sim::EventId> ended_at = {};
        sim::Instant ended = sim::Instant::origin();
        bool whole = false;
        std::string lacks = {};
        std::set<std::string> unled = {};  // The partitions without a leader at its end.
        /// The caveat at its end: a later election can remove the reason.
        std::optional<std::string> excuse = {};
    };
    struct LeaderlessPartition {
        std::string partition;
        const LossOracle::PartitionState* state;
    };

    std::vector<LeaderlessPartition> unled(const Contract& contract) const;
    std::optional<std::string> excuse(const std::vector<LeaderlessPartition>& unled,
                                      const Contract& contract) const;
    std::optional<std::string> leaderless_excuse(const std::vector<LeaderlessPartition>& unled,
                                                 const Contract& contract) const;
    static std::optional<std::string> lagging_excuse(const Contract& contract);
    void blame(const std::vector<LeaderlessPartition>& unled, PropertyVerdict& verdict) const;

    const Contract& contract_;
    StuckNodes stuck_;
    std::int64_t faults_ = 0;
    sim::EventId last_fault_{0};
    std::optional<Healing> healing_;
};

}  // namespace assize::checkers
