#include "model/broker/handlers/handlers.h"

namespace assize::model::broker {

wire::OffsetForLeaderEpochResponse on_offset_for_leader_epoch(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::OffsetForLeaderEpochRequest& request) {
    constexpr std::int32_t kNoEpoch = -1;  // Has no end offset, although it precedes all epochs.
    const Rights rights = broker.rights(context);
    const bool is_broker = rights.allows_quietly(AclOperation::kClusterAction,
                                                 ResourceType::kCluster, security::kClusterName);
    wire::OffsetForLeaderEpochResponse response;
    for (const auto& topic : request.topics) {
        auto& responses = response.topics.emplace_back();
        responses.topic = topic.topic;
        const bool is_allowed =
            is_broker || rights.allows(AclOperation::kDescribe, ResourceType::kTopic, topic.topic);
        for (const auto& asked : topic.partitions) {
            auto& reply = responses.partitions.emplace_back();
            reply.partition = asked.partition;
            if (!is_allowed) {
                reply.error_code = wire::ErrorCode::kTopicAuthorizationFailed;
                continue;
            }
            const auto found = broker.replicas.offset_for_leader_epoch(
                {.topic = topic.topic, .partition = asked.partition},
                known_epoch(asked.current_leader_epoch), LeaderEpoch(asked.leader_epoch));
            if (!found) {
                reply.error_code = found.error();
            } else if (*found && asked.leader_epoch != kNoEpoch) {
                reply.leader_epoch = (*found)->epoch.value();
                reply.end_offset = (*found)->end.value();
            }
        }
    }
    return response;
}

}  // namespace assize::model::broker
