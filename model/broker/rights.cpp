#include "model/broker/rights.h"

#include <initializer_list>

#include "model/broker/node_authorizer.h"

namespace assize::model::broker {

namespace {

constexpr std::int32_t bits_of(std::initializer_list<AclOperation> operations) {
    std::int32_t bits = 0;
    for (const AclOperation operation : operations) bits |= 1 << static_cast<int>(operation);
    return bits;
}

/// Source: AclEntry.supportedOperations.
std::int32_t supported_operations(ResourceType type) {
    using enum AclOperation;
    constexpr std::int32_t kOnConfigs = bits_of({kDescribe, kDescribeConfigs, kAlterConfigs});
    switch (type) {
        case ResourceType::kTopic:
            return kOnConfigs | bits_of({kRead, kWrite, kCreate, kDelete, kAlter});
        case ResourceType::kGroup: return kOnConfigs | bits_of({kRead, kDelete});
        case ResourceType::kCluster:
            return kOnConfigs | bits_of({kCreate, kAlter, kClusterAction, kIdempotentWrite});
        default: return 0;  // No response has the operations of another type.
    }
}

}  // namespace

bool Rights::allows_on_some(AclOperation operation, ResourceType type) const {
    return !authorizer_ ||
           authorizer_->decide(request_, operation, type, "", AccessQuestion::kAnyOfType);
}

std::int32_t Rights::authorized_operations(ResourceType type, std::string_view name) const {
    std::int32_t bits = supported_operations(type);
    for (int number = 0; authorizer_ && bits >> number != 0; ++number) {
        if ((bits >> number & 1) == 0) continue;
        if (!allows_quietly(static_cast<AclOperation>(number), type, name)) bits ^= 1 << number;
    }
    return bits;
}

bool Rights::decide(AclOperation operation, ResourceType type, std::string_view name,
                    Audit audit) const {
    const auto question =
        audit == Audit::kQuiet ? AccessQuestion::kOptional : AccessQuestion::kRequired;
    return authorizer_->decide(request_, operation, type, name, question);
}

}  // namespace assize::model::broker
