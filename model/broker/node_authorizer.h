#pragma once

#include <functional>
#include <string_view>

#include "model/config/broker_config.h"
#include "model/events/security.h"
#include "model/metadata/image.h"
#include "model/rpc/server.h"
#include "model/security/authorizer.h"
#include "sim/process.h"

namespace assize::model::broker {

/// The authorizer of one incarnation of a node, for its broker and its controller. It decides by
/// the committed metadata that the node has applied.
/// Source: StandardAuthorizer, AclPublisher; KIP-801.
class NodeAuthorizer {
public:
    using Image = std::function<const metadata::MetadataImage&()>;

    /// Emits AuthorizerStarted.
    NodeAuthorizer(sim::Incarnation incarnation, const config::BrokerConfig& config, Image image);

    /// Called when the node has caught up with the metadata log.
    void complete_initial_load() { is_loaded_ = true; }
    /// Returns true after the initial load, and always for a super user.
    bool is_ready_for(const security::Principal& principal) const;
    /// Emits AccessDecided. Returns false without a decision unless is_ready_for() the principal.
    bool decide(const rpc::RequestContext& request, security::AclOperation operation,
                security::ResourceType type, std::string_view name, AccessQuestion question) const;

private:
    const sim::Incarnation incarnation_;
    const security::StandardAuthorizer rules_;
    const Image image_;
    bool is_loaded_;
};

}  // namespace assize::model::broker
