#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "model/metadata/image.h"
#include "model/types.h"

namespace assize::model::broker {

// The state of a partition's replicas in responses to clients.

/// Returns the leader, if there is one and it has that listener.
std::optional<BrokerId> reachable_leader(const metadata::MetadataImage& image,
                                         std::string_view listener,
                                         const metadata::PartitionRegistration& partition);

/// Returns the replicas whose broker is fenced, unregistered or without that listener, or whose log
/// directory is offline.
std::vector<std::int32_t> offline_replicas(const metadata::MetadataImage& image,
                                           std::string_view listener,
                                           const metadata::PartitionRegistration& partition);

/// Sets the current leader of a partition for a client that sent its request to another broker
/// (KIP-951), and adds its address on `listener` to `endpoints`, which are ordered by id.
template <class CurrentLeader, class NodeEndpoint>
void hint_at_leader(const metadata::MetadataImage& image, std::string_view listener,
                    const metadata::PartitionRegistration& partition, CurrentLeader& current_leader,
                    std::vector<NodeEndpoint>& endpoints) {
    if (!partition.leader) return;
    current_leader.leader_id = partition.leader->value();
    current_leader.leader_epoch = partition.leader_epoch.value();
    const metadata::BrokerRegistration* leader = image.broker(*partition.leader);
    const metadata::Endpoint* address = leader ? leader->endpoint(listener) : nullptr;
    if (!address) return;
    const std::int32_t id = leader->id.value();
    const auto place = std::ranges::lower_bound(endpoints, id, {}, &NodeEndpoint::node_id);
    if (place != endpoints.end() && place->node_id == id) return;
    NodeEndpoint& endpoint = *endpoints.insert(place, NodeEndpoint());
    endpoint.node_id = id;
    endpoint.host = address->host;
    endpoint.port = address->port;
    endpoint.rack = leader->rack;
}

template <class CurrentLeader, class NodeEndpoint>
void hint_at_leader(const metadata::MetadataImage& image, std::string_view listener,
                    std::string_view topic, std::int32_t partition, CurrentLeader& current_leader,
                    std::vector<NodeEndpoint>& endpoints) {
    const metadata::TopicImage* known = image.topics.find(topic);
    const auto* state = known ? known->partition(partition) : nullptr;
    if (state) hint_at_leader(image, listener, *state, current_leader, endpoints);
}

}  // namespace assize::model::broker
