#pragma once

#include <cstdint>
#include <string_view>

#include "model/rpc/server.h"
#include "model/security/acl.h"

namespace assize::model::broker {

using security::AclOperation;
using security::ResourceType;

class NodeAuthorizer;

/// Answers whether the principal of one request may do something. Each answer is based on the ACLs
/// that the node has at the time of the call. No call suspends the fiber.
/// Source: AuthHelper.
class Rights {
public:
    /// Allows everything if `authorizer` is null. Requires: the arguments outlive this object.
    Rights(const NodeAuthorizer* authorizer, const rpc::RequestContext& request)
        : authorizer_(authorizer), request_(request) {}

    /// Returns false if the node has no authorizer.
    bool are_checked() const { return authorizer_ != nullptr; }

    bool allows(AclOperation operation, ResourceType type, std::string_view name) const {
        return !authorizer_ || decide(operation, type, name, Audit::kLogged);
    }
    bool allows_on_cluster(AclOperation operation) const {
        return allows(operation, ResourceType::kCluster, security::kClusterName);
    }
    /// Like allows(), for a denial that does not fail the request: a name that is left out of a
    /// listing, or a right that another one can replace.
    bool allows_quietly(AclOperation operation, ResourceType type, std::string_view name) const {
        return !authorizer_ || decide(operation, type, name, Audit::kQuiet);
    }
    /// Returns true if a listing may contain the name.
    bool may_list(ResourceType type, std::string_view name) const {
        return allows_quietly(AclOperation::kDescribe, type, name);
    }
    /// Returns true if the operation is allowed on at least one resource of the type.
    bool allows_on_some(AclOperation operation, ResourceType type) const;
    /// Returns the field `authorized_operations`: bit n is set if the operation with the number n
    /// applies to the type and is allowed.
    std::int32_t authorized_operations(ResourceType type, std::string_view name) const;

private:
    enum class Audit : std::uint8_t { kLogged, kQuiet };

    bool decide(AclOperation operation, ResourceType type, std::string_view name,
                Audit audit) const;

    const NodeAuthorizer* authorizer_;
    const rpc::RequestContext& request_;
};

}  // namespace assize::model::broker
