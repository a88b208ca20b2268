#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks the replicas that a reassignment created while their topic was being deleted, and that
/// were not deleted afterwards.
/// Requires: The cluster uses ZooKeeper.
class RecreatedReplicas {
public:
    using Events =
        EventOf<model::LeaderAndIsrSent, model::LeaderAndIsrHandled, model::StopReplicaHandled>;

    /// Identifies a replica by its partition, such as "orders-0", and its broker.
    using Key = std::pair<std::string, std::int32_t>;
    struct Replica {
        sim::EventId created_at;
        /// The first time that the broker rejected the partition of a new topic with the same name.
        std::optional<sim::EventId> refused_at = std::nullopt;
    };

    explicit RecreatedReplicas(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    const std::map<Key, Replica>& all() const { return replicas_; }

private:
    bool is_reassigned_during_deletion(const model::LeaderAndIsrSent& fact) const;

    const RunState& run_;
    /// The partitions that were being reassigned while their topic was being deleted, as pairs of a
    /// topic id and a partition index.
    std::set<std::pair<std::string, std::int32_t>> reassigned_;
    std::map<Key, Replica> replicas_;
};

}  // namespace assize::checkers
