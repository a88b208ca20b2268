#include "model/events/security_values.h"

#include <initializer_list>

namespace assize::model {

namespace {

template <class Enum>
std::string_view name_in(Enum value, Enum first, std::initializer_list<std::string_view> names) {
    const auto index = static_cast<std::size_t>(static_cast<int>(value) - static_cast<int>(first));
    return index < names.size() ? names.begin()[index] : "?";
}

}  // namespace

std::string_view to_string(AclResource type) {
    return name_in(type, AclResource::kTopic,
                   {"Topic", "Group", "Cluster", "TransactionalId", "DelegationToken", "User"});
}

std::string_view to_string(AclAction operation) {
    return name_in(operation, AclAction::kAll,
                   {"All", "Read", "Write", "Create", "Delete", "Alter", "Describe",
                    "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite",
                    "CreateTokens", "DescribeTokens", "TwoPhaseCommit"});
}

std::string_view to_string(AclPattern pattern) {
    return name_in(pattern, AclPattern::kLiteral, {"literal", "prefixed"});
}

}  // namespace assize::model
