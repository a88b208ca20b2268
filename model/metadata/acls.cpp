#include "model/metadata/acls.h"

#include <string>
#include <tuple>

#include "model/wire/messages/delete_acls.h"

namespace assize::model::metadata {

Rejection no_authorizer() {
    return {wire::ErrorCode::kSecurityDisabled, "No Authorizer is configured on the broker"};
}

Decision<void> check_new_acl(const security::AclBinding& acl) {
    const auto is_concrete = [](auto value) {
        return to_string(value) != "UNKNOWN" && to_string(value) != "ANY" &&
               to_string(value) != "MATCH";
    };
    if (!is_concrete(acl.resource_type) || !is_concrete(acl.pattern_type) ||
        !is_concrete(acl.operation) || !is_concrete(acl.permission)) {
        return reject(wire::ErrorCode::kUnknownServerError,
                      "An ACL must not have the values UNKNOWN, ANY or MATCH.");
    }
    constexpr auto kInvalid = wire::ErrorCode::kInvalidRequest;
    if (acl.resource_name.empty()) return reject(kInvalid, "Invalid empty resource name");
    if (acl.resource_type == security::ResourceType::kCluster &&
        acl.resource_name != security::kClusterName) {
        return reject(kInvalid, "The only valid name for the CLUSTER resource is kafka-cluster");
    }
    if (acl.principal.find(':') == std::string::npos) {
        return reject(kInvalid, "The principal " + acl.principal + " has no type such as User:");
    }
    return {};
}

wire::DescribeAclsResponse describe_acls(const security::AclSet& acls,
                                         const wire::DescribeAclsRequest& request) {
    using Listed = wire::DeleteAclsResponse::FilterResult::MatchingAcl;
    const auto pattern_of = [](const auto& each) {
        return std::tie(each.resource_type, each.resource_name, each.pattern_type);
    };
    const security::AclBindingFilter filter = to_filter(request);
    wire::DescribeAclsResponse response;
    auto& resources = response.resources;
    for (const auto& entry : acls.entries()) {
        if (!filter.matches(entry->binding)) continue;
        const auto acl = from_binding<Listed>(entry->binding);
        if (resources.empty() || pattern_of(resources.back()) != pattern_of(acl)) {
            resources.push_back({acl.resource_type, acl.resource_name, acl.pattern_type});
        }
        resources.back().acls.push_back(
            {acl.principal, acl.host, acl.operation, acl.permission_type});
    }
    return response;
}

}  // namespace assize::model::metadata
