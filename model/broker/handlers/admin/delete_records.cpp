#include "model/broker/handlers/admin/handlers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "model/broker/request_needs.h"
#include "model/wire/error_code.h"
#include "model/wire/topic_entry.h"

namespace assize::model::broker {

wire::DeleteRecordsResponse on_delete_records(sim::Fiber& fiber, BrokerServices& broker,
                                              const rpc::RequestContext& context,
                                              const wire::DeleteRecordsRequest& request) {
    using Topic = wire::DeleteRecordsResponse::Topic;
    wire::DeleteRecordsResponse response;
    // The last offset counts for a partition that is listed more than once.
    std::map<TopicPartition, std::int64_t> offsets;
    for (const auto& topic : request.topics) {
        const wire::ErrorCode denial = denial_of(broker.rights(context), AclOperation::kDelete,
                                                 ResourceType::kTopic, topic.name);
        for (const auto& asked : topic.partitions) {
            if (denial == wire::ErrorCode::kNone) {
                offsets[{.topic = topic.name, .partition = asked.partition_index}] = asked.offset;
                continue;
            }
            wire::topic_in(response.topics, topic.name, &Topic::name)
                .partitions.push_back({.partition_index = asked.partition_index,
                                       .low_watermark = -1,
                                       .error_code = denial});
        }
    }
    std::vector<replication::ReplicaManager::RecordDeletion> deletions;
    for (const auto& [partition, offset] : offsets) {
        constexpr std::int64_t kHighWatermark = -1;
        deletions.push_back(
            {.partition = partition,
             .before = offset == kHighWatermark ? std::nullopt : std::optional(Offset(offset))});
    }
    const auto patience = sim::Duration::milliseconds(std::max(request.timeout_ms, 0));
    const auto results = broker.replicas.delete_records(fiber, deletions, fiber.after(patience));
    for (std::size_t index = 0; index < deletions.size(); ++index) {
        const TopicPartition& partition = deletions[index].partition;
        auto& topic = wire::topic_in(response.topics, partition.topic, &Topic::name);
        auto& reply = topic.partitions.emplace_back();
        reply.partition_index = partition.partition;
        const auto& [error, low_watermark] = results[index];
        reply.low_watermark = low_watermark ? low_watermark->value() : -1;
        reply.error_code = error;
    }
    return response;
}

}  // namespace assize::model::broker
