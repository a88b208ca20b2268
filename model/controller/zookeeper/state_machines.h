#pragma once

#include <cstdint>
#include <optional>

#include "model/controller/zookeeper/context.h"
#include "model/controller/zookeeper/term.h"

// The state machines of partitions and replicas. Each function writes znodes first, and then sends
// one batch of requests. It skips partitions and replicas for which the transition is not valid.
// Source: Kafka 3.9, ZkPartitionStateMachine and ZkReplicaStateMachine.

namespace assize::model::zk_controller {

/// The rule of an election. Each takes the first suitable replica in the order of the assignment.
enum class Strategy : std::uint8_t {
    kOffline,    // An online member of the ISR. Offline members leave the ISR.
    kUnclean,    // Like kOffline; failing that, any online replica, which alone is the ISR then.
    kPreferred,  // The first replica, if it is online and in the ISR.
    kReassign,   // An online member of the ISR among the target replicas.
    kControlledShutdown,  // An online member of the ISR. Brokers that shut down leave the ISR.
};

/// Returns `state` with a new leader and the next leader epoch, or none if no replica is suitable.
/// Source: Kafka 3.9, Election.
std::optional<LeaderAndIsr> choose_leader(const Context& context,
                                          const ControlledPartition& partition, LeaderAndIsr state,
                                          Strategy strategy);

/// Returns `state` without an offline replica, and with the next leader epoch. The last member
/// stays in the ISR, but not as the leader. Returns `state` itself if the replica is not in the
/// ISR.
LeaderAndIsr without_replica(LeaderAndIsr state, BrokerId replica);

LeaderAndIsr with_next_epoch(LeaderAndIsr state);

/// Changes the state of partitions in the context only. Requires: `target` is not kOnline.
void move_partitions(Term& term, const Partitions& partitions, PartitionState target);

/// Moves partitions to kOnline. A new one gets its online replicas as the ISR, and the first as the
/// leader; for the others there is an election. kOffline becomes kUnclean if the znode with the
/// topic's settings, or else the broker's configuration, allows it.
/// Returns the partitions whose election succeeded.
Partitions elect_leaders(sim::Fiber& fiber, Term& term, const Partitions& partitions,
                         Strategy strategy);

/// Calls elect_leaders() for all new and offline partitions that are not being deleted.
Partitions elect_missing_leaders(sim::Fiber& fiber, Term& term);

/// Changes the state of replicas.
/// - kNew, kOnline: sends LeaderAndIsr to the replica, but not from kNew to kOnline.
/// - kOffline: sends StopReplica to it, removes it from the ISR, and sends LeaderAndIsr to the
/// rest.
/// - kDeletionStarted: sends StopReplica that deletes its log.
void move_replicas(sim::Fiber& fiber, Term& term, const Replicas& replicas, ReplicaState target);

}  // namespace assize::model::zk_controller
