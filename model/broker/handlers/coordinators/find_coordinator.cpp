#include "model/broker/handlers/coordinators/handlers.h"

#include <cstdint>
#include <string>
#include <utility>

#include "model/broker/handlers/partition_status.h"
#include "model/broker/request_needs.h"
#include "model/coordinator/java_text.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;
using Coordinator = wire::FindCoordinatorResponse::Coordinator;

constexpr std::int16_t kFirstWithSeveralKeys = 4;
constexpr std::int16_t kFirstWithShareKeys = 6;

enum class KeyType : std::int8_t { kGroup = 0, kTransaction = 1, kShare = 2 };

/// Returns the error message of the versions with a single key. Source: Kafka, Errors.message.
std::string_view message_for_single_key(ErrorCode error) {
    switch (error) {
        case ErrorCode::kCoordinatorNotAvailable: return "The coordinator is not available.";
        case ErrorCode::kGroupAuthorizationFailed: return "Group authorization failed.";
        case ErrorCode::kTransactionalIdAuthorizationFailed:
            return "Transactional Id authorization failed.";
        case ErrorCode::kInvalidRequest:
            return "This most likely occurs because of a request being malformed by the client "
                   "library or the message was sent to an incompatible broker. See the broker "
                   "logs for more details.";
        default: return to_string(error);
    }
}

/// Departs: in the versions with several keys, Kafka's message is empty even after an error.
Coordinator no_coordinator(const std::string& key, ErrorCode error) {
    return {.key = key,
            .node_id = -1,
            .host = "",
            .port = -1,
            .error_code = error,
            .error_message = ""};
}

ErrorCode rejection_of_key(const Rights& rights, KeyType type, const std::string& key,
                           std::int16_t version) {
    if (type == KeyType::kGroup || type == KeyType::kTransaction) {
        return denial_of(
            rights, AclOperation::kDescribe,
            type == KeyType::kGroup ? ResourceType::kGroup : ResourceType::kTransactionalId, key);
    }
    const bool is_denied = type == KeyType::kShare && version >= kFirstWithShareKeys &&
                           !rights.allows_on_cluster(AclOperation::kClusterAction);
    return is_denied ? ErrorCode::kClusterAuthorizationFailed : ErrorCode::kInvalidRequest;
}

Coordinator find_coordinator(sim::Fiber& fiber, BrokerServices& broker,
                             const rpc::RequestContext& context, std::int8_t key_type,
                             const std::string& key) {
    const ErrorCode rejection = rejection_of_key(broker.rights(context), KeyType(key_type), key,
                                                 context.header.api_version);
    if (rejection != ErrorCode::kNone) return no_coordinator(key, rejection);
    const std::string_view listener = context.listener;
    const bool is_group = KeyType(key_type) == KeyType::kGroup;
    const std::string topic(is_group ? metadata::kOffsetsTopic : metadata::kTransactionsTopic);
    const metadata::MetadataImage& image = broker.image();
    const metadata::TopicImage* known = image.topics.find(topic);
    if (!known) {
        broker.topic_creation.create(fiber, broker, topic);
        return no_coordinator(key, ErrorCode::kCoordinatorNotAvailable);
    }
    const auto partitions = static_cast<std::int32_t>(known->partitions.size());
    const auto* partition = known->partition(coordinator::partition_for(key, partitions));
    const auto leader = partition ? reachable_leader(image, listener, *partition) : std::nullopt;
    if (!leader) return no_coordinator(key, ErrorCode::kCoordinatorNotAvailable);
    const metadata::Endpoint& endpoint = *image.broker(*leader)->endpoint(listener);
    return {.key = key,
            .node_id = leader->value(),
            .host = endpoint.host,
            .port = endpoint.port,
            .error_code = ErrorCode::kNone,
            .error_message = ""};
}

}  // namespace

wire::FindCoordinatorResponse on_find_coordinator(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::FindCoordinatorRequest& request) {
    wire::FindCoordinatorResponse response;
    if (context.header.api_version >= kFirstWithSeveralKeys) {
        for (const std::string& key : request.coordinator_keys) {
            response.coordinators.push_back(
                find_coordinator(fiber, broker, context, request.key_type, key));
        }
        return response;
    }
    Coordinator found = find_coordinator(fiber, broker, context, request.key_type, request.key);
    response.error_code = found.error_code;
    response.error_message = message_for_single_key(found.error_code);
    response.node_id = found.node_id;
    response.host = std::move(found.host);
    response.port = found.port;
    return response;
}

}  // namespace assize::model::broker
