#include "model/broker/node_authorizer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "model/planted_bug_list.h"
#include "sim/simulation.h"

namespace assize::model::broker {

namespace {

/// Splits at semicolons, because the subject of a certificate has commas.
std::vector<std::string> super_users_in(const std::string& setting) {
    std::vector<std::string> users;
    std::istringstream text(setting);
    for (std::string user; std::getline(text >> std::ws, user, ';');) {
        user.erase(user.find_last_not_of(" \t") + 1);
        if (!user.empty()) users.push_back(user);
    }
    return users;
}

}  // namespace

NodeAuthorizer::NodeAuthorizer(sim::Incarnation incarnation, const config::BrokerConfig& config,
                               Image image)
    : incarnation_(incarnation),
      rules_{.super_users = super_users_in(config.super_users),
             .allow_everyone_if_no_acl_found = config.allow_everyone_if_no_acl_found,
             .bug = config.bug},
      image_(std::move(image)),
      is_loaded_(config.bug == PlantedBug::kAuthorizerNotLoaded) {
    const std::string super_users = fmt::format("{}", fmt::join(rules_.super_users, ";"));
    incarnation_.emit(AuthorizerStarted{.node = config.node_id.value(),
                                        .super_users = super_users,
                                        .allow_everyone = rules_.allow_everyone_if_no_acl_found},
                      {.changed = sim::Changed::kYes});
}

bool NodeAuthorizer::is_ready_for(const security::Principal& principal) const {
    return is_loaded_ || rules_.is_super_user(principal.text());
}

bool NodeAuthorizer::decide(const rpc::RequestContext& request, security::AclOperation operation,
                            security::ResourceType type, std::string_view name,
                            AccessQuestion question) const {
    if (!is_ready_for(request.principal)) return false;
    const std::string principal = request.principal.text();
    const security::Action action{principal, security::kClientAddress, operation, type, name};
    const metadata::MetadataImage& image = image_();
    const security::AclSet& acls = *image.acls;
    const bool allowed = question == AccessQuestion::kAnyOfType
                             ? rules_.authorize_by_resource_type(acls, action)
                             : rules_.authorize(acls, action);
    incarnation_.emit(
        AccessDecided{.peer = request.peer.host,
                      .peer_port = request.peer.port,
                      .api = wire::to_string(request.header.api_key),
                      .principal = principal,
                      .host = action.host,
                      .operation = static_cast<AclAction>(operation),
                      .resource_type = static_cast<AclResource>(type),
                      .resource = name,
                      .question = question,
                      .allowed = allowed,
                      .metadata_end = image.end_offset().value()},
        {.changed = allowed ? sim::Changed::kNo : sim::Changed::kYes, .message = request.message});
    return allowed;
}

}  // namespace assize::model::broker
