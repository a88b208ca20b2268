#pragma once

#include <cstdint>
#include <vector>

#include "model/broker/rights.h"
#include "model/broker/services.h"
#include "model/metadata/image.h"

namespace assize::model::broker {

/// Returns the field `cluster_authorized_operations`, which is 0 without Describe on the cluster.
inline std::int32_t operations_on_cluster(const Rights& rights) {
    const bool may_describe = rights.allows_quietly(AclOperation::kDescribe, ResourceType::kCluster,
                                                    security::kClusterName);
    return may_describe
               ? rights.authorized_operations(ResourceType::kCluster, security::kClusterName)
               : 0;
}

/// Returns the controller that clients are told of, or -1 if none is known. In KRaft they cannot
/// reach it, so each broker names itself and forwards their requests.
inline std::int32_t controller_for_clients(const BrokerServices& broker) {
    return broker.zookeeper ? or_minus_one(broker.controllers.active_controller())
                            : broker.broker.value();
}

enum class FencedBrokers : std::uint8_t { kLeaveOut, kInclude };

/// Lists the registered brokers with their addresses on a listener, ordered by id.
template <class Broker>
void list_brokers(const metadata::MetadataImage& image, std::string_view listener,
                  FencedBrokers fenced, std::vector<Broker>& brokers) {
    for (const auto& [id, registration] : *image.brokers) {
        if (registration.fenced && fenced == FencedBrokers::kLeaveOut) continue;
        const metadata::Endpoint* endpoint = registration.endpoint(listener);
        if (!endpoint) continue;
        Broker& broker = brokers.emplace_back();
        if constexpr (requires { broker.node_id; }) {
            broker.node_id = id.value();
        } else {
            broker.broker_id = id.value();
            broker.is_fenced = registration.fenced;
        }
        broker.host = endpoint->host;
        broker.port = endpoint->port;
        broker.rack = registration.rack;
    }
}

}  // namespace assize::model::broker
