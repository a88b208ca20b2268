#pragma once

#include <cstdint>

#include "model/broker/membership.h"
#include "model/broker/zookeeper/config_reader.h"
#include "model/broker/zookeeper/metadata_cache.h"
#include "model/events/zk.h"
#include "model/log/manager/log_manager.h"
#include "model/replication/replica_manager.h"
#include "model/wire/messages/leader_and_isr.h"
#include "model/wire/messages/stop_replica.h"
#include "model/wire/messages/update_metadata.h"
#include "sim/sync/mutex.h"

namespace assize::model::broker {

/// Applies the requests of a ZooKeeper controller, one at a time. LeaderAndIsr and StopReplica
/// change the replicas, UpdateMetadata changes the cache; neither looks at the order of the other.
///
/// A request is refused as a whole with STALE_BROKER_EPOCH if it is for an earlier registration of
/// this broker, and with STALE_CONTROLLER_EPOCH if a later controller has sent one.
/// Requires: the requests have their partitions in `topic_states`.
/// Source: Kafka 3.9, ReplicaManager.becomeLeaderOrFollower, stopReplicas and
/// maybeUpdateMetadataCache.
class ControlRequests {
public:
    /// Requires: all of them outlive this object.
    struct Options {
        const config::BrokerConfig& config;
        const ClusterMembership& membership;
        log::LogManager& logs;
        ZkMetadataCache& cache;
        ConfigReader& configs;
        metadata::MetadataPublisher& publisher;  // Receives the changes of the cache.
    };

    explicit ControlRequests(const Options& options) : options_(options) {}

    /// Waits for ZooKeeper if a new log needs its topic's settings.
    /// Codes of partitions: STALE_CONTROLLER_EPOCH unless the leader epoch is greater than the
    /// replica's; INCONSISTENT_TOPIC_ID; KAFKA_STORAGE_ERROR; UNKNOWN_TOPIC_OR_PARTITION if this
    /// broker is not a replica.
    wire::LeaderAndIsrResponse leader_and_isr(sim::Fiber& fiber,
                                              replication::ReplicaManager& replicas,
                                              const wire::LeaderAndIsrRequest& request);
    /// A replica that is not deleted keeps its role, and only stops fetching.
    /// Codes of partitions: FENCED_LEADER_EPOCH, KAFKA_STORAGE_ERROR.
    wire::StopReplicaResponse stop_replica(sim::Fiber& fiber, replication::ReplicaManager& replicas,
                                           const wire::StopReplicaRequest& request);
    wire::UpdateMetadataResponse update_metadata(sim::Fiber& fiber,
                                                 const wire::UpdateMetadataRequest& request);

    /// Returns the controller epoch of the last accepted request, or 0.
    std::int32_t controller_epoch() const { return controller_epoch_; }

private:
    using Topic = wire::LeaderAndIsrRequest::TopicState;

    template <class Request>
    wire::ErrorCode admit(sim::Fiber& fiber, ControlRequest kind, const Request& request);
    void read_settings_of_new_logs(sim::Fiber& fiber, const wire::LeaderAndIsrRequest& request);
    wire::ErrorCode change_role(sim::Fiber& fiber, replication::ReplicaManager& replicas,
                                const Topic& topic, const Topic::PartitionState& state);
    wire::ErrorCode stop(sim::Fiber& fiber, replication::ReplicaManager& replicas,
                         const TopicPartition& partition,
                         const wire::StopReplicaRequest::TopicState::PartitionState& state);

    const Options options_;
    std::int32_t controller_epoch_ = 0;
    sim::Mutex changing_;
};

}  // namespace assize::model::broker
