#pragma once

#include <cstdint>

#include "model/metadata/rejection.h"
#include "model/security/authorizer.h"
#include "model/wire/messages/describe_acls.h"

namespace assize::model::metadata {

// ACLs in messages and records. These name the same fields alike, apart from the pattern type.

template <class Message>
security::AclBinding to_binding(const Message& acl, std::int8_t pattern_type) {
    return {.resource_type = security::ResourceType(acl.resource_type),
            .resource_name = acl.resource_name,
            .pattern_type = security::PatternType(pattern_type),
            .principal = acl.principal,
            .host = acl.host,
            .operation = security::AclOperation(acl.operation),
            .permission = security::AclPermissionType(acl.permission_type)};
}

template <class Message>
Message from_binding(const security::AclBinding& acl) {
    Message message;
    message.resource_type = static_cast<std::int8_t>(acl.resource_type);
    message.resource_name = acl.resource_name;
    message.pattern_type = static_cast<std::int8_t>(acl.pattern_type);
    message.principal = acl.principal;
    message.host = acl.host;
    message.operation = static_cast<std::int8_t>(acl.operation);
    message.permission_type = static_cast<std::int8_t>(acl.permission);
    return message;
}

template <class Message>
security::AclBindingFilter to_filter(const Message& filter) {
    return {.resource_type = security::ResourceType(filter.resource_type_filter),
            .resource_name = filter.resource_name_filter,
            .pattern_type = security::PatternType(filter.pattern_type_filter),
            .principal = filter.principal_filter,
            .host = filter.host_filter,
            .operation = security::AclOperation(filter.operation),
            .permission = security::AclPermissionType(filter.permission_type)};
}

/// The error of all requests about ACLs at a node without an authorizer.
Rejection no_authorizer();

/// Fails: kUnknownServerError for a value that is unknown or only valid in filters;
/// kInvalidRequest for an invalid name or principal.
/// Source: AclApis.handleCreateAcls, AclControlManager.validateNewAcl.
Decision<void> check_new_acl(const security::AclBinding& acl);

/// Returns the matching ACLs, grouped by their resource pattern.
wire::DescribeAclsResponse describe_acls(const security::AclSet& acls,
                                         const wire::DescribeAclsRequest& request);

}  // namespace assize::model::metadata
