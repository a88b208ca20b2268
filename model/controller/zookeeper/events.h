#pragma once

// The events of an active controller, by the file that defines them. A watch only says that
// something changed: its event reads the znodes again, and sets the watch again.
// Source: Kafka 3.9, KafkaController and TopicDeletionManager.

#include <set>
#include <string>
#include <vector>

#include "model/controller/zookeeper/term.h"

namespace assize::model::wire {
struct LeaderAndIsrResponse;
struct StopReplicaResponse;
}  // namespace assize::model::wire

namespace assize::model::zk_controller {

// --- failover.cpp

/// Reads all brokers, topics and states, sends them to the brokers, elects missing leaders, and
/// resumes reassignments, deletions and elections that the last controller left.
void fail_over(sim::Fiber& fiber, Term& term, std::int64_t election_zxid);

// --- brokers.cpp

/// Returns the registered brokers and watches their list; none if the session has expired.
std::optional<std::map<BrokerId, LiveBroker>> read_brokers(sim::Fiber& fiber, Term& term);
void open_channel(sim::Fiber& fiber, Term& term, BrokerId id, const LiveBroker& broker);
/// Handles new brokers, then those with a new epoch as failed and new, then failed ones.
void on_broker_change(sim::Fiber& fiber, Term& term);
/// Sends LeaderAndIsr to the brokers that reported a failed log directory. Their responses name the
/// replicas in it, which on_leader_and_isr_response() takes offline.
void on_log_dir_event(sim::Fiber& fiber, Term& term);
void on_leader_and_isr_response(sim::Fiber& fiber, Term& term, BrokerId broker,
                                const wire::LeaderAndIsrResponse& response);
wire::ControlledShutdownResponse on_controlled_shutdown(
    sim::Fiber& fiber, Term& term, const wire::ControlledShutdownRequest& request);
/// Hands out the next 1000 ids. Departs: Kafka does not fence this write.
wire::AllocateProducerIdsResponse on_allocate_producer_ids(
    sim::Fiber& fiber, Term& term, const wire::AllocateProducerIdsRequest& request);

// --- topics.cpp

/// Reads topics into the context and watches their znodes. A topic whose znode has no id gets a
/// new one, also if it had another before (KAFKA-14190). Returns false if ZooKeeper failed.
bool load_topics(sim::Fiber& fiber, Term& term, const std::vector<std::string>& names);
void on_topic_change(sim::Fiber& fiber, Term& term);

// --- topic_deletion.cpp

/// Reads /admin/delete_topics, and starts to delete those topics.
void on_topic_deletion(sim::Fiber& fiber, Term& term);
/// Takes the next step for each topic that is being deleted. Its znodes go when all its replicas
/// have confirmed the deletion of their logs.
void resume_deletions(sim::Fiber& fiber, Term& term);
/// Makes topics that waited for a broker or a reassignment eligible again.
void retry_deletions(sim::Fiber& fiber, Term& term, const std::set<std::string>& topics);
/// Makes the topics of those replicas wait. Requires: they are being deleted.
void fail_replica_deletion(sim::Fiber& fiber, Term& term, const Replicas& replicas);
/// Handles the response to a StopReplica that was to delete the logs of `partitions`.
void on_deletion_response(sim::Fiber& fiber, Term& term, BrokerId broker,
                          const Partitions& partitions, const wire::StopReplicaResponse& response);

// --- reassignment.cpp

/// Starts the moves of /admin/reassign_partitions. Returns the partitions that it started.
Partitions on_reassignment_znode(sim::Fiber& fiber, Term& term);
wire::AlterPartitionReassignmentsResponse on_alter_reassignments(
    sim::Fiber& fiber, Term& term, const wire::AlterPartitionReassignmentsRequest& request);
wire::ListPartitionReassignmentsResponse list_reassignments(
    Context& context, const wire::ListPartitionReassignmentsRequest& request);
/// Takes the next step for those partitions that are being moved: ends the move, or else raises
/// the leader epoch and sends the assignment again.
void resume_reassignments(sim::Fiber& fiber, Term& term, const Partitions& partitions);
/// Ends the moves of those partitions whose target replicas are all in the ISR.
void complete_reassignments(sim::Fiber& fiber, Term& term, const Partitions& partitions);

// --- elections.cpp

ElectionResults on_elect_leaders(sim::Fiber& fiber, Term& term,
                                 const std::set<TopicPartition>& partitions, ZkElectionType type);
/// Holds the elections of /admin/preferred_replica_election, and deletes that znode.
void on_preferred_election_znode(sim::Fiber& fiber, Term& term);
/// Returns leaderships to each broker that lacks more than leader.imbalance.per.broker.percentage
/// of those for which it is preferred.
void rebalance_leaders(sim::Fiber& fiber, Term& term);

// --- isr_changes.cpp

struct AlteredPartitions {
    wire::AlterPartitionResponse response;
    Partitions accepted = {};
};
/// Writes a leader's new ISRs, which raises the partition epochs but not the leader epochs, and
/// sends UpdateMetadata. Departs: a write whose reply was lost is recognized by its data; Kafka 3.9
/// answers INVALID_UPDATE_VERSION, and keeps the old version until it next reads the znode.
AlteredPartitions on_alter_partition(sim::Fiber& fiber, Term& term,
                                     const wire::AlterPartitionRequest& request,
                                     std::int16_t version);
/// Handles /isr_change_notification, by which a client that wrote a state itself reports it.
void on_isr_change_notification(sim::Fiber& fiber, Term& term);

}  // namespace assize::model::zk_controller
