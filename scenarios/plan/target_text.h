#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/types.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

inline constexpr std::string_view kRandomPartition = "random partition";

/// A parsed Target.
struct TargetText {
    enum class Kind : std::uint8_t {
        kName,         // "broker-1", "producer-2": of one node or client.
        kBrokers,      // All nodes of a type.
        kControllers,  //
        kZooKeepers,   //
        kNodes,        //
        kClients,      //
        kController,   // The active controller.
        kZooKeeperLeader,
        kZooKeeperFollowers,  // All servers but the leader.
        kLeader,              // Of a partition.
        kFollowers,
        kFollower,  // The nth, from 0.
        kIsr,
        kCoordinator,  // Of a group or a transactional id.
        kMember,       // The nth member of a group, from 0.
        kRack,         // The nodes and clients in it.
        kClientId,     // The clients with that client.id.
        kNthLeader,    // Of the nth of the partitions that exist then, counted round and round.
        // Only in scenarios: drawn by the seed.
        kRandomBroker,
        kRandomController,
        kRandomZooKeeper,
        kRandomNode,
        kRandomProducer,
        kRandomConsumer,
        kRandomClient,
        kRandomApp,
        kRandomRack,
        kRandomLeader,    // Of any partition.
        kRandomFollower,  // Of `partition`, or of any.
        kRandomMember,    // Of a group.
    };
    Kind kind;
    std::string name = {};  // Of a node, a client, a rack or a group, or another id.
    std::optional<model::TopicPartition> partition = std::nullopt;
    std::int32_t nth = 0;

    bool is_random() const { return kind >= Kind::kRandomBroker; }
    bool operator==(const TargetText&) const = default;
};

/// Returns none if the text is invalid, or a list_of() targets. Does not check whether the target
/// exists.
std::optional<TargetText> parse_target(std::string_view text);

// With Scenario::real_clients, these accept any topic, group and transactional id, except in random
// targets.

/// Returns an error message if a target is misspelt or does not exist, else an empty text.
std::string validate_target(std::string_view text, const Scenario& scenario);

/// Returns an error message if the topic of "orders-0" is unknown or has fewer partitions.
std::string validate_partition(std::string_view text, const Scenario& scenario);
std::string validate_topic(std::string_view name, const Scenario& scenario);
/// Returns an error message if no broker has that id.
std::string validate_broker(std::int32_t id, const Scenario& scenario);

/// Returns an error message if no node or client is in that rack.
std::string validate_rack(std::string_view name, const Scenario& scenario);
/// Returns an error message if no consumer is a member of that group.
std::string validate_group(std::string_view name, const Scenario& scenario);
/// Returns an error message if no producer has that transactional id.
std::string validate_transactional_id(std::string_view id, const Scenario& scenario);

}  // namespace assize::scenarios::format
