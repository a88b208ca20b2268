#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "model/controller/zookeeper/term.h"
#include "model/events/zk.h"

namespace assize::model::zk_controller {

enum class IsNew : bool { kNo, kYes };
enum class DeleteLog : bool { kNo, kYes };

/// The requests of one step of the controller. Each broker gets at most one LeaderAndIsr (v7), one
/// UpdateMetadata (v8) and one StopReplica (v4), in this order; a broker that is not registered
/// gets none. Source: Kafka 3.9, ControllerBrokerRequestBatch.
class RequestBatch {
public:
    explicit RequestBatch(Term& term) : term_(term) {}

    /// Adds a partition for those brokers, and to the UpdateMetadata of all brokers. Does nothing
    /// for a partition without a state znode.
    void add_leader_and_isr(const BrokerIds& brokers, const TopicPartition& name,
                            IsNew is_new = IsNew::kNo);
    /// Adds receivers and partitions. All receivers get all partitions, and the registered brokers.
    void add_update_metadata(const BrokerIds& brokers, const Partitions& partitions);
    /// The request has the leader epoch at the time of this call, or -2 if the topic is being
    /// deleted.
    void add_stop_replica(BrokerId broker, const TopicPartition& name, DeleteLog deletes);

    /// Puts the requests, with the states that the context has now, into the brokers' queues.
    void send();

private:
    struct Stop {
        std::int32_t leader_epoch;
        DeleteLog deletes;
    };

    bool can_reach(BrokerId broker) const;
    template <class Message>
    Message begin(Message request, ControlRequest kind, BrokerId broker, std::size_t partitions);
    void send_leader_and_isr(BrokerId broker, const std::map<TopicPartition, IsNew>& partitions);
    void send_update_metadata();
    void send_stop_replica(BrokerId broker, const std::map<TopicPartition, Stop>& partitions);

    Term& term_;
    std::map<BrokerId, std::map<TopicPartition, IsNew>> leader_and_isr_;
    std::set<BrokerId> metadata_receivers_;
    std::set<TopicPartition> metadata_partitions_;
    std::map<BrokerId, std::map<TopicPartition, Stop>> stop_replica_;
};

/// Sends a batch of only UpdateMetadata.
void send_update_metadata(Term& term, const BrokerIds& brokers, const Partitions& partitions);

}  // namespace assize::model::zk_controller
