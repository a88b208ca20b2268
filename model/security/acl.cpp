#include "model/security/acl.h"

#include <cstddef>

#include <fmt/format.h>

namespace assize::model::security {

namespace {

template <class Enum, std::size_t size>
std::string_view name_in(const std::string_view (&names)[size], Enum value) {
    const auto index = static_cast<std::size_t>(value);
    return names[index < size ? index : 0];
}

template <class Enum>
bool selects(Enum wanted, Enum value) {
    return wanted == Enum::kAny || wanted == value;
}

bool selects(const std::optional<std::string>& wanted, const std::string& value) {
    return !wanted || *wanted == value;
}

}  // namespace

std::string_view to_string(ResourceType type) {
    return name_in({"UNKNOWN", "ANY", "TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID",
                    "DELEGATION_TOKEN", "USER"},
                   type);
}

std::string_view to_string(PatternType type) {
    return name_in({"UNKNOWN", "ANY", "MATCH", "LITERAL", "PREFIXED"}, type);
}

std::string_view to_string(AclOperation operation) {
    return name_in({"UNKNOWN", "ANY", "ALL", "READ", "WRITE", "CREATE", "DELETE", "ALTER",
                    "DESCRIBE", "CLUSTER_ACTION", "DESCRIBE_CONFIGS", "ALTER_CONFIGS",
                    "IDEMPOTENT_WRITE", "CREATE_TOKENS", "DESCRIBE_TOKENS", "TWO_PHASE_COMMIT"},
                   operation);
}

std::string_view to_string(AclPermissionType permission) {
    return name_in({"UNKNOWN", "ANY", "DENY", "ALLOW"}, permission);
}

std::string to_string(const AclBinding& acl) {
    return fmt::format("{} {} from {} to {} {}:{}:{}", to_string(acl.permission), acl.principal,
                       acl.host, to_string(acl.operation), to_string(acl.resource_type),
                       to_string(acl.pattern_type), acl.resource_name);
}

bool AclBindingFilter::matches(const AclBinding& acl) const {
    const bool has_entry = selects(principal, acl.principal) && selects(host, acl.host) &&
                           selects(operation, acl.operation) && selects(permission, acl.permission);
    if (!has_entry || !selects(resource_type, acl.resource_type)) return false;
    if (pattern_type != PatternType::kMatch) {
        return selects(pattern_type, acl.pattern_type) && selects(resource_name, acl.resource_name);
    }
    if (!resource_name) return true;
    return acl.pattern_type == PatternType::kPrefixed
               ? resource_name->starts_with(acl.resource_name)
               : acl.resource_name == *resource_name || acl.resource_name == kWildcard;
}

}  // namespace assize::model::security
