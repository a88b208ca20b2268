#pragma once

// The state machines of partitions and replicas. Each function writes znodes first, and then sends
// one batch of requests. It skips partitions and replicas for which the transition is not valid.
// Source: Kafka 3.9, ZkPartitionStateMachine and ZkReplicaStateMachine.

#include "model/controller/zookeeper/leader_choice.h"
#include "model/controller/zookeeper/term.h"

namespace assize::model::zk_controller {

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
