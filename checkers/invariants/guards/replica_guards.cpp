#include "checkers/invariants/guards/replica_guards.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void ReplicaGuards::on_event(const Events& event) {
    const auto* appended = event.as<BatchAppended>();
    const auto* moved = event.as<HighWatermarkMoved>();
    if (!event.emitter || (appended && appended->origin != AppendedBy::kReplication) ||
        (moved && moved->reason != HighWatermarkReason::kFollower))
        return;
    if (event.as<ControlRequestHandled>() || event.as<LeaderAndIsrHandled>() ||
        event.as<StopReplicaHandled>())
        return on_control(event);
    const auto name = partition_of(event);
    if (!name) return;
    on_role(event, *name);
    const auto found = replicas_.find({life_of(event), *name});
    if (found == replicas_.end()) return;
    Replica& replica = found->second;
    const auto* committed = event.as<IsrCommitted>();
    // A truncation to the follower's own high watermark need not come from a response.
    const auto* cut = event.as<TruncationDecided>();
    if (appended || moved || (cut && cut->cause != "unknown_epoch")) {
        check_response(event, replica,
                       appended ? "an append"
                       : moved  ? "a new high watermark"
                                : "a truncation");
    } else if (const auto* fetched = event.as<FollowerStateUpdated>()) {
        check_fetch(Invariant::kStaleLeaderEpochRejected, replica, *name,
                    fetched->follower.value());
    } else if (const auto* progressed = event.as<KraftReplicaProgressed>()) {
        check_fetch(Invariant::kStaleQuorumEpochRejected, replica, *name, progressed->replica);
    } else if (event.as<IsrChangeProposed>()) {
        replica.proposed_at = event.id;
    } else if (event.as<ReplicaStopped>()) {
        replica.is_stopped = true;
    } else if (committed || event.as<IsrChangeReverted>()) {
        if (committed) check_state(replica, committed->partition_epoch.value());
        if (committed && committed->source != IsrSource::kAlterPartition) return;
        const sim::EventId asked = std::max(replica.since, replica.proposed_at);
        if (!exchanges_.has_only_older(life_of(event), "AlterPartition", asked)) return;
        violate(Invariant::kReplicaIgnoresStaleResponse, replica,
                "the response to its last proposal", "an earlier response changed the ISR");
    }
}

void ReplicaGuards::on_role(const Events& event, sim::NameId name) {
    const auto begin = [&](std::int32_t broker, std::int32_t epoch) -> Replica& {
        std::int32_t& highest = highest_[{broker, name}];
        highest = std::max(highest, epoch);
        const Replica next{std::string(trace_.name(name)), broker, epoch, event.id};
        Replica& replica = replicas_.try_emplace({life_of(event), name}, next).first->second;
        // A partition that is assigned again may belong to a new topic, whose epochs start again.
        if (replica.is_stopped || replica.leader_epoch != epoch) replica = next;
        return replica;
    };
    if (const auto* leads = event.as<BecameLeader>()) {
        check_state(begin(leads->broker.value(), leads->leader_epoch.value()),
                    leads->partition_epoch.value());
    } else if (const auto* follows = event.as<BecameFollower>()) {
        Replica& replica = begin(follows->broker.value(), follows->leader_epoch.value());
        replica.leader = follows->leader ? processes_.node(*follows->leader).host : std::nullopt;
        check_state(replica, follows->partition_epoch.value());
    } else if (const auto* quorum = event.as<KraftStateChanged>()) {
        begin(quorum->node, quorum->epoch);
    }
}

/// Checks the leader epoch of a partition in LeaderAndIsr and StopReplica. The event comes after
/// the effect, so a stopped replica is kept until the next request.
void ReplicaGuards::on_control(const Events& event) {
    const auto first = replicas_.lower_bound({life_of(event), sim::NameId(0)});
    const auto end = replicas_.lower_bound({life_of(event) + 1, sim::NameId(0)});
    const auto check = [&](const auto* payload) {
        if (!payload || payload->error != "NONE" || payload->leader_epoch < 0) return;
        const std::string label = label_in(*payload);
        for (auto at = first; at != end; ++at) {
            const Replica& replica = at->second;
            if (payload->leader_epoch >= replica.leader_epoch || replica.label != label) continue;
            violate(
                Invariant::kStaleRoleIgnored, replica,
                fmt::format("leader epoch {} or later", replica.leader_epoch),
                fmt::format("it applies a request with leader epoch {}", payload->leader_epoch));
        }
    };
    check(event.as<LeaderAndIsrHandled>());
    check(event.as<StopReplicaHandled>());
    if (!event.as<ControlRequestHandled>()) return;
    for (auto at = first; at != end;)
        at = at->second.is_stopped ? replicas_.erase(at) : std::next(at);
}

void ReplicaGuards::check_state(Replica& replica, std::int64_t partition_epoch) {
    const std::int64_t before = std::exchange(replica.partition_epoch, partition_epoch);
    if (partition_epoch >= before) return;
    violate(Invariant::kStaleRoleIgnored, replica,
            fmt::format("partition epoch {} or later", before),
            fmt::format("it applies partition epoch {}", partition_epoch));
}

void ReplicaGuards::check_response(const Events& event, const Replica& replica,
                                   std::string_view effect) {
    if (!exchanges_.has_only_older(life_of(event), "Fetch", replica.since, replica.leader)) return;
    violate(Invariant::kReplicaIgnoresStaleResponse, replica,
            fmt::format("the response to a fetch in leader epoch {}", replica.leader_epoch),
            fmt::format("{} without one", effect));
}

/// Checks a fetch that the leader has counted. A follower that has never been in the leader's epoch
/// must have sent an older one.
void ReplicaGuards::check_fetch(Invariant invariant, const Replica& leader, sim::NameId name,
                                std::int32_t follower) {
    const auto* highest = sim::lookup(highest_, {follower, name});
    if (!highest || *highest >= leader.leader_epoch) return;
    violate(invariant, leader, fmt::format("a fetch in epoch {}", leader.leader_epoch),
            fmt::format("it counts one of node {}, which is in epoch {}", follower, *highest));
}

void ReplicaGuards::violate(Invariant invariant, const Replica& replica, std::string expected,
                            std::string observed) {
    violations_.add(invariant, about_replica(replica.label, BrokerId(replica.broker)),
                    std::move(expected), std::move(observed), {replica.proposed_at},
                    {{replica.since,
                      "the epoch begins here: earlier fetches, proposals and states are stale"}});
}

}  // namespace assize::checkers
