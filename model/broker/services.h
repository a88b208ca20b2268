#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/broker/client_quota_manager.h"
#include "model/broker/loggers.h"
#include "model/broker/rights.h"
#include "model/broker/topic_creation.h"
#include "model/config/broker_config.h"
#include "model/group/group_coordinator.h"
#include "model/log/manager/log_manager.h"
#include "model/metadata/control_plane.h"
#include "model/replication/fetch_session.h"
#include "model/replication/replica_manager.h"
#include "model/replication/transaction_verification.h"
#include "model/rpc/api_versions.h"
#include "model/rpc/server.h"
#include "model/transaction/transaction_coordinator.h"
#include "model/types.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

struct ZkServices;

/// The parts of a broker that the handlers of its requests use.
struct BrokerServices {
    BrokerId broker;
    std::string cluster_id;
    const config::BrokerConfig& config;
    metadata::ControlPlane& controllers;
    log::LogManager& logs;
    replication::ReplicaManager& replicas;
    replication::FetchSessionCache& fetch_sessions;
    TopicCreation& topic_creation;
    replication::TransactionVerification& verification;
    group::GroupCoordinator& groups;
    transaction::TransactionCoordinator& transactions;
    const rpc::ApiVersionTable& offered;  // The versions of the broker's request table.
    ZkServices* zookeeper;                // Null in KRaft.
    ClientQuotaManager quotas{config};
    const NodeAuthorizer* authorizer = nullptr;  // Null if none is configured.
    Loggers loggers = {};

    Rights rights(const rpc::RequestContext& request) const { return {authorizer, request}; }
    const metadata::MetadataImage& image() const { return controllers.image(); }
};

/// The type of a function that handles a decoded request. `HandlerOf<wire::FetchRequest> on_fetch;`
/// declares such a function.
template <class Request>
using HandlerOf = typename Request::Response(sim::Fiber& fiber, BrokerServices& broker,
                                             const rpc::RequestContext& context,
                                             const Request& request);

/// The type of a function that decodes its request itself, because it may send no response.
using RawHandler = rpc::HandlerResult(sim::Fiber& fiber, BrokerServices& broker,
                                      const rpc::RequestContext& context, wire::Reader& body);

inline metadata::Requester requester_of(const rpc::RequestContext& request) {
    return {request.principal, request.header.client_id};
}

/// Returns the number in the protocol: -1 for none.
template <class Id>
typename Id::rep or_minus_one(const std::optional<Id>& id) {
    return id ? id->value() : typename Id::rep{-1};
}

/// Returns none for -1, an unknown epoch. Other negative numbers are epochs.
inline std::optional<LeaderEpoch> known_epoch(std::int32_t epoch) {
    return epoch == -1 ? std::nullopt : std::optional(LeaderEpoch(epoch));
}

}  // namespace assize::model::broker
