#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "model/broker/cpu.h"
#include "model/broker/listeners.h"
#include "model/config/broker_config.h"
#include "model/metadata/features.h"
#include "model/metadata/image.h"
#include "model/rpc/server.h"
#include "model/types.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model::broker {

/// Addresses of the voters of the controller quorum.
using Voters = std::map<BrokerId, sim::Address>;

/// The configuration of a node when it starts; all other state is on its disk.
struct NodeSetup {
    config::BrokerConfig config;
    std::string cluster_id;
    Voters voters;
    CpuProfile cpu = {};
    metadata::FeatureLevels features = metadata::initial_levels({});  // For a new cluster.
    sim::Duration start_up = sim::Duration::zero();                   // Of the process.
    std::vector<BrokerListener> listeners = {};           // Of a broker: see listeners_of().
    std::vector<sim::Address> zookeepers = {};            // Empty in KRaft.
    security::ListenerSecurity controller_listener = {};  // Of a controller.
    metadata::MetadataImage bootstrap = {};  // ACLs, credentials and quotas of a new cluster.
    std::shared_ptr<const rpc::Interceptors> interceptors = nullptr;  // For a broker's listeners.

    /// Returns true if the node has a secure listener or an authorizer.
    bool has_security() const {
        return config.has_authorizer() || controller_listener.is_secure() ||
               std::ranges::any_of(listeners, [](auto& each) { return each.security.is_secure(); });
    }
    bool is_broker() const { return config.process_roles != config::ProcessRoles::kController; }
    bool is_controller() const { return config.process_roles != config::ProcessRoles::kBroker; }
    /// Returns the name of the node in facts and as a client: "broker-1", "controller-3".
    std::string name() const {
        return (is_broker() ? "broker-" : "controller-") + std::to_string(config.node_id.value());
    }
};

}  // namespace assize::model::broker
