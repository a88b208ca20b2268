#pragma once

#include <optional>
#include <string>
#include <utility>

#include "checkers/invariants/guards/exchanges.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/process_history.h"
#include "sim/cached_map.h"

namespace assize::checkers {

/// Checks by their effects that replicas ignore stale messages: fetches, the responses to Fetch and
/// AlterPartition, and the states that a controller sends. The metadata log is included.
class ReplicaGuards {
public:
    using Events =
        EventOf<model::BatchAppended, model::HighWatermarkMoved, model::TruncationDecided,
                model::FollowerStateUpdated, model::BecameLeader, model::BecameFollower,
                model::ReplicaStopped, model::IsrChangeProposed, model::IsrCommitted,
                model::IsrChangeReverted, model::KraftStateChanged, model::KraftReplicaProgressed,
                model::ControlRequestHandled, model::LeaderAndIsrHandled,
                model::StopReplicaHandled>;

    ReplicaGuards(const sim::Trace& trace, const ProcessHistory& processes,
                  const Exchanges& exchanges, Violations& violations)
        : trace_(trace), processes_(processes), exchanges_(exchanges), violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Replica {
        std::string label;
        std::int32_t broker;
        std::int32_t leader_epoch;
        sim::EventId since;  // The start of this leader epoch at this replica.
        std::optional<sim::HostId> leader = std::nullopt;
        std::int64_t partition_epoch = -1;
        sim::EventId proposed_at{0};
        bool is_stopped = false;
    };

    void on_role(const Events& event, sim::NameId name);
    void on_control(const Events& event);
    void check_state(Replica& replica, std::int64_t partition_epoch);
    void check_response(const Events& event, const Replica& replica, std::string_view effect);
    void check_fetch(Invariant invariant, const Replica& leader, sim::NameId name,
                     std::int32_t follower);
    void violate(Invariant invariant, const Replica& replica, std::string expected,
                 std::string observed);

    const sim::Trace& trace_;
    const ProcessHistory& processes_;
    const Exchanges& exchanges_;
    Violations& violations_;
    sim::CachedMap<std::pair<Life, sim::NameId>, Replica> replicas_;
    /// The highest leader epoch that each node has had for a partition, in any of its lives.
    sim::CachedMap<std::pair<std::int32_t, sim::NameId>, std::int32_t> highest_;
};

}  // namespace assize::checkers
