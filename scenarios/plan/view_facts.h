#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios::real {

// The answers of real nodes to polling, as far as they differ from the previous ones. The change
// itself happened earlier, and a state that lasts less than a round of polling may be missing.
// No process emits these facts.

/// Subject: "partition".
struct PartitionObserved {
    static constexpr std::string_view kName = "partition_observed";
    static constexpr std::string_view kMeaning =
        "a real broker reported a new state of a partition";
    std::string topic;
    std::int32_t partition;
    std::optional<std::int32_t> leader;
    std::int32_t leader_epoch;
    std::vector<std::int32_t> replicas;
    std::vector<std::int32_t> isr;
    std::vector<std::int32_t> elr;
    bool leader_elected;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        using P = PartitionObserved;
        field("topic", &P::topic, "name of the topic");
        field("partition", &P::partition, "index of the partition");
        field("leader", &P::leader, "the leader, if any");
        field("leader_epoch", &P::leader_epoch, "leader epoch");
        field("replicas", &P::replicas, "replicas, the preferred leader first");
        field("isr", &P::isr, "in-sync replicas");
        field("elr", &P::elr, "eligible leader replicas (KIP-966)");
        field("leader_elected", &P::leader_elected, "true if it has another leader than before");
    }
};

struct RoleObserved {
    static constexpr std::string_view kName = "role_observed";
    static constexpr std::string_view kMeaning = "a real node was seen to gain or lose a role";
    static constexpr std::string_view kController = "controller";
    static constexpr std::string_view kZooKeeperLeader = "zookeeper_leader";
    static constexpr std::string_view kActiveBroker = "active_broker";
    std::string node;
    std::string_view role;
    bool has_it;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &RoleObserved::node, "name of the node");
        field("role", &RoleObserved::role,
              "controller, zookeeper_leader, or active_broker: registered and not fenced");
        field("has_it", &RoleObserved::has_it, "true if it has the role now");
    }
};

}  // namespace assize::scenarios::real
