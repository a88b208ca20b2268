#include <string>

#include "model/broker/handlers/group_offsets.h"
#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/broker/zookeeper/services.h"
#include "model/zk/data.h"
#include "model/zk/paths.h"
#include "model/zookeeper/path.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

/// Stores the offset; its metadata is only checked. The znode outlives the group and the topic.
ErrorCode store_offset(sim::Fiber& fiber, BrokerServices& broker, const std::string& group,
                       const std::string& topic,
                       const wire::OffsetCommitRequest::Topic::Partition& commit) {
    const TopicPartition partition{topic, commit.partition_index};
    if (!broker.image().topics.find(partition)) return ErrorCode::kUnknownTopicOrPartition;
    if (std::ssize(commit.committed_metadata.value_or("")) >
        broker.config.offset_metadata_max_bytes) {
        return ErrorCode::kOffsetMetadataTooLarge;
    }
    const zk::Reply reply = broker.zookeeper->client.set_or_create(
        fiber, zk::consumer_offset_path(group, partition), std::to_string(commit.committed_offset));
    return reply.ok() ? ErrorCode::kNone : ErrorCode::kUnknownServerError;
}

wire::OffsetCommitResponse commit_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::OffsetCommitRequest& request) {
    if (context.header.api_version > 0) return on_offset_commit(fiber, broker, context, request);
    wire::OffsetCommitResponse response;
    for (const auto& topic : request.topics) {
        auto& answers = response.topics.emplace_back();
        answers.name = topic.name;
        for (const auto& commit : topic.partitions) {
            answers.partitions.push_back(
                {.partition_index = commit.partition_index,
                 .error_code = store_offset(fiber, broker, request.group_id, topic.name, commit)});
        }
    }
    return response;
}

/// Reads from the broker's server of the ensemble, which may not have the last commit yet.
sim::Result<std::int64_t, ErrorCode> read_offset(sim::Fiber& fiber, BrokerServices& broker,
                                                 const std::string& group,
                                                 const TopicPartition& partition) {
    if (!broker.image().topics.find(partition))
        return sim::Failure(ErrorCode::kUnknownTopicOrPartition);
    const std::string path = zk::consumer_offset_path(group, partition);
    if (!zookeeper::is_valid_path(path)) return sim::Failure(ErrorCode::kUnknownServerError);
    const zk::Reply reply = broker.zookeeper->client.call(fiber, zk::Request::get_data(path));
    if (reply.error == zk::Error::kNoNode) return sim::Failure(ErrorCode::kUnknownTopicOrPartition);
    const auto offset = zk::decode_number(reply.data);
    if (!offset) return sim::Failure(ErrorCode::kUnknownServerError);
    return *offset;
}

wire::OffsetFetchResponse fetch_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                        const rpc::RequestContext& context,
                                        const wire::OffsetFetchRequest& request) {
    if (context.header.api_version > 0) return on_offset_fetch(fiber, broker, context, request);
    wire::OffsetFetchResponse response;
    if (!request.topics) return response;
    for (const auto& topic : *request.topics) {
        auto& answers = response.topics.emplace_back();
        answers.name = topic.name;
        for (const std::int32_t index : topic.partition_indexes) {
            const auto offset = read_offset(fiber, broker, request.group_id, {topic.name, index});
            answers.partitions.push_back(
                {.partition_index = index,
                 .committed_offset = offset.value_or(-1),
                 .error_code = offset ? ErrorCode::kNone : offset.error()});
        }
    }
    return response;
}

}  // namespace

RequestTable<BrokerServices> zookeeper_offset_requests() {
    return {
        row<BrokerServices, wire::OffsetCommitRequest, &commit_offsets>(0, 9),
        row<BrokerServices, wire::OffsetFetchRequest, &fetch_offsets>(0, 9),
    };
}

}  // namespace assize::model::broker
