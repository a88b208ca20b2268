#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/time.h"

namespace assize::model {

// Facts of brokers and controllers that only a cluster with ZooKeeper has. Its controller also
// emits those of controller.h, once ZooKeeper has confirmed the write, with the zxid as the offset.
// The facts about the partitions of a request follow the fact about the request.

enum class ControlRequest : std::uint8_t { kLeaderAndIsr, kUpdateMetadata, kStopReplica };
constexpr std::string_view to_string(ControlRequest kind) {
    if (kind == ControlRequest::kLeaderAndIsr) return "LeaderAndIsr";
    return kind == ControlRequest::kUpdateMetadata ? "UpdateMetadata" : "StopReplica";
}

struct BrokerZnodeCreated {
    static constexpr std::string_view kName = "broker_znode_created";
    static constexpr std::string_view kMeaning = "a broker registered itself in ZooKeeper";
    std::int32_t broker;
    std::int64_t broker_epoch;
    std::int64_t session;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = BrokerZnodeCreated;
        field("broker", &F::broker, "the broker");
        field("broker_epoch", &F::broker_epoch, "czxid of its znode");
        field("session", &F::session, "session that owns the znode");
    }
};

struct ControllerElectionLost {
    static constexpr std::string_view kName = "controller_election_lost";
    static constexpr std::string_view kMeaning =
        "a broker tried to become the controller, but another one was first";
    std::int32_t broker;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("broker", &ControllerElectionLost::broker, "the broker");
    }
};

struct ControllerFailoverCompleted {
    static constexpr std::string_view kName = "controller_failover_completed";
    static constexpr std::string_view kMeaning =
        "a new controller has read all state, elected missing leaders and queued its requests";
    std::int32_t controller;
    std::int32_t controller_epoch;
    std::int64_t partitions;
    sim::Duration took_ns;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = ControllerFailoverCompleted;
        field("controller", &F::controller, "the controller");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("partitions", &F::partitions, "number of partitions");
        field("took_ns", &F::took_ns, "time since its election");
    }
};

struct ControllerWriteFenced {
    static constexpr std::string_view kName = "controller_write_fenced";
    static constexpr std::string_view kMeaning =
        "ZooKeeper refused a write of a controller, because a later one was elected";
    std::int32_t controller;
    std::int32_t controller_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("controller", &ControllerWriteFenced::controller, "the controller");
        field("controller_epoch", &ControllerWriteFenced::controller_epoch,
              "epoch of the controller");
    }
};

struct UncleanElectionRequested {
    static constexpr std::string_view kName = "unclean_election_requested";
    static constexpr std::string_view kMeaning =
        "a controller began an unclean election that an operator asked for";
    std::int32_t controller;
    std::string topic;
    std::int32_t partition;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("controller", &UncleanElectionRequested::controller, "the controller");
        field("topic", &UncleanElectionRequested::topic, "name of the topic");
        field("partition", &UncleanElectionRequested::partition, "index of the partition");
    }
};

struct ControlRequestSent {
    static constexpr std::string_view kName = "control_request_sent";
    static constexpr std::string_view kMeaning =
        "a controller added a request to its queue for a broker";
    std::int32_t controller;
    std::int32_t controller_epoch;
    ControlRequest kind;
    std::int32_t broker;
    std::int64_t broker_epoch;
    std::int64_t partitions;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = ControlRequestSent;
        field("controller", &F::controller, "the controller");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("kind", &F::kind, "the API");
        field("broker", &F::broker, "the receiver");
        field("broker_epoch", &F::broker_epoch,
              "epoch of the receiver, as the controller knows it");
        field("partitions", &F::partitions, "number of partitions");
    }
};

struct LeaderAndIsrSent {
    static constexpr std::string_view kName = "leader_and_isr_sent";
    static constexpr std::string_view kMeaning =
        "a controller put the state of a partition into a LeaderAndIsr request";
    std::int32_t controller;
    std::int32_t controller_epoch;
    std::int32_t broker;
    std::string topic;
    std::int32_t partition;
    std::string topic_id;
    std::optional<std::int32_t> leader;
    std::int32_t leader_epoch;
    std::int32_t partition_epoch;
    std::vector<std::int32_t> isr;
    std::vector<std::int32_t> replicas;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = LeaderAndIsrSent;
        field("controller", &F::controller, "the controller");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("broker", &F::broker, "the receiver");
        field("topic", &F::topic, "name of the topic");
        field("partition", &F::partition, "index of the partition");
        field("topic_id", &F::topic_id, "topic id");
        field("leader", &F::leader, "the leader, if any");
        field("leader_epoch", &F::leader_epoch, "leader epoch");
        field("partition_epoch", &F::partition_epoch, "version of the state znode");
        field("isr", &F::isr, "in-sync replicas");
        field("replicas", &F::replicas, "replicas, the preferred leader first");
    }
};

struct StopReplicaSent {
    static constexpr std::string_view kName = "stop_replica_sent";
    static constexpr std::string_view kMeaning =
        "a controller put a partition into a StopReplica request";
    std::int32_t controller;
    std::int32_t controller_epoch;
    std::int32_t broker;
    std::string topic;
    std::int32_t partition;
    std::int32_t leader_epoch;
    bool deletes;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = StopReplicaSent;
        field("controller", &F::controller, "the controller");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("broker", &F::broker, "the receiver");
        field("topic", &F::topic, "name of the topic");
        field("partition", &F::partition, "index of the partition");
        field("leader_epoch", &F::leader_epoch,
              "leader epoch; -2 if the topic is being deleted, -1 if unknown");
        field("deletes", &F::deletes, "true if the log is to be deleted");
    }
};

struct ControlRequestHandled {
    static constexpr std::string_view kName = "control_request_handled";
    static constexpr std::string_view kMeaning =
        "a broker accepted or refused a controller's request as a whole";
    std::int32_t broker;
    ControlRequest kind;
    std::int32_t controller;
    std::int32_t controller_epoch;
    std::int64_t broker_epoch;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = ControlRequestHandled;
        field("broker", &F::broker, "the broker");
        field("kind", &F::kind, "the API");
        field("controller", &F::controller, "the controller");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("broker_epoch", &F::broker_epoch, "broker epoch in the request");
        field("error", &F::error, "Kafka's name of the error; NONE if it was applied");
    }
};

struct LeaderAndIsrHandled {
    static constexpr std::string_view kName = "leader_and_isr_handled";
    static constexpr std::string_view kMeaning =
        "a broker applied or refused the state of a partition in a LeaderAndIsr request";
    std::int32_t broker;
    std::int32_t controller_epoch;
    std::string topic;
    std::int32_t partition;
    std::string topic_id;
    std::optional<std::int32_t> leader;
    std::int32_t leader_epoch;
    std::int32_t partition_epoch;
    std::vector<std::int32_t> isr;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = LeaderAndIsrHandled;
        field("broker", &F::broker, "the broker");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("topic", &F::topic, "name of the topic");
        field("partition", &F::partition, "index of the partition");
        field("topic_id", &F::topic_id, "topic id");
        field("leader", &F::leader, "the leader, if any");
        field("leader_epoch", &F::leader_epoch, "leader epoch");
        field("partition_epoch", &F::partition_epoch, "version of the state znode");
        field("isr", &F::isr, "in-sync replicas");
        field("error", &F::error, "Kafka's name of the error; NONE if it was applied");
    }
};

struct StopReplicaHandled {
    static constexpr std::string_view kName = "stop_replica_handled";
    static constexpr std::string_view kMeaning =
        "a broker stopped a replica as a StopReplica request said, or refused to";
    std::int32_t broker;
    std::int32_t controller_epoch;
    std::string topic;
    std::int32_t partition;
    std::int32_t leader_epoch;
    bool deletes;
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = StopReplicaHandled;
        field("broker", &F::broker, "the broker");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("topic", &F::topic, "name of the topic");
        field("partition", &F::partition, "index of the partition");
        field("leader_epoch", &F::leader_epoch,
              "leader epoch; -2 if the topic is being deleted, -1 if unknown");
        field("deletes", &F::deletes, "true if the log is to be deleted");
        field("error", &F::error, "Kafka's name of the error; NONE if it was applied");
    }
};

struct PartitionMetadataCached {
    static constexpr std::string_view kName = "partition_metadata_cached";
    static constexpr std::string_view kMeaning =
        "a broker stored the state of a partition from an UpdateMetadata request";
    std::int32_t broker;
    std::int32_t controller_epoch;
    std::string topic;
    std::int32_t partition;
    std::int32_t leader;
    std::int32_t leader_epoch;
    std::vector<std::int32_t> isr;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = PartitionMetadataCached;
        field("broker", &F::broker, "the broker");
        field("controller_epoch", &F::controller_epoch, "epoch of the controller");
        field("topic", &F::topic, "name of the topic");
        field("partition", &F::partition, "index of the partition");
        field("leader", &F::leader, "the leader; -1 if none, -2 if the topic is being deleted");
        field("leader_epoch", &F::leader_epoch, "leader epoch");
        field("isr", &F::isr, "in-sync replicas");
    }
};

struct ConfigZnodeApplied {
    static constexpr std::string_view kName = "config_znode_applied";
    static constexpr std::string_view kMeaning =
        "a broker read a dynamic configuration from ZooKeeper and applied it";
    std::int32_t broker;
    std::string_view resource_type;
    std::string resource;
    std::int64_t zxid;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using F = ConfigZnodeApplied;
        field("broker", &F::broker, "the broker");
        field("resource_type", &F::resource_type, "topic or broker");
        field("resource", &F::resource, "name of the topic or broker; empty for all brokers");
        field("zxid", &F::zxid, "transaction that wrote the configuration; 0 if there is none");
    }
};

using ZkFacts =
    std::tuple<BrokerZnodeCreated, ControllerElectionLost, ControllerFailoverCompleted,
               ControllerWriteFenced, UncleanElectionRequested, ControlRequestSent,
               LeaderAndIsrSent, StopReplicaSent, ControlRequestHandled, LeaderAndIsrHandled,
               StopReplicaHandled, PartitionMetadataCached, ConfigZnodeApplied>;

}  // namespace assize::model
