#include <algorithm>
#include <string>
#include <vector>

#include "model/broker/handlers/coordinators/handlers.h"
#include "model/broker/handlers/handlers.h"
#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/broker/zookeeper/services.h"
#include "model/znodes/data.h"
#include "model/znodes/paths.h"
#include "model/zookeeper/protocol.h"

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
    const znodes::Reply reply = broker.zookeeper->client.set_or_create(
        fiber, znodes::consumer_offset_path(group, partition),
        std::to_string(commit.committed_offset));
    return reply.ok() ? ErrorCode::kNone : ErrorCode::kUnknownServerError;
}

wire::OffsetCommitResponse commit_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::OffsetCommitRequest& request) {
    if (context.header.api_version > 0) return on_offset_commit(fiber, broker, context, request);
    wire::OffsetCommitResponse response;
    for (const auto& topic : request.topics) {
        auto& responses = response.topics.emplace_back();
        responses.name = topic.name;
        for (const auto& commit : topic.partitions) {
            responses.partitions.push_back(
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
    const std::string path = znodes::consumer_offset_path(group, partition);
    if (!zookeeper::is_valid_path(path)) return sim::Failure(ErrorCode::kUnknownServerError);
    const znodes::Reply reply =
        broker.zookeeper->client.call(fiber, znodes::Request::get_data(path));
    if (reply.error == znodes::Error::kNoNode)
        return sim::Failure(ErrorCode::kUnknownTopicOrPartition);
    const auto offset = znodes::decode_number(reply.data);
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
        auto& responses = response.topics.emplace_back();
        responses.name = topic.name;
        for (const std::int32_t index : topic.partition_indexes) {
            const auto offset = read_offset(fiber, broker, request.group_id, {topic.name, index});
            responses.partitions.push_back(
                {.partition_index = index,
                 .committed_offset = offset.value_or(-1),
                 .error_code = offset ? ErrorCode::kNone : offset.error()});
        }
    }
    return response;
}

/// Returns the first offsets of the segments that were last written at or before a time, and for
/// the latest time also the log end. The result is in ascending order.
/// Source: Kafka 3.9, UnifiedLog.legacyFetchOffsetsBefore. Departs: simulated files have no time of
/// modification, so the largest timestamp of a segment takes its place.
std::vector<std::int64_t> offsets_before(const log::PartitionLog& log, std::int64_t timestamp_ms,
                                         std::int64_t now_ms) {
    std::vector<std::int64_t> offsets;
    std::size_t wanted = timestamp_ms == log::kEarliestTimestamp ? 1 : 0;
    const auto add = [&](Offset offset, std::int64_t written_ms) {
        offsets.push_back(offset.value());
        if (timestamp_ms == log::kEarliestTimestamp) return;
        if (timestamp_ms == log::kLatestTimestamp || written_ms <= timestamp_ms)
            wanted = offsets.size();
    };
    for (const auto& segment : log.segments()) {
        const auto largest = segment->largest_timestamp();
        add(std::max(segment->base(), log.log_start_offset()),
            largest ? largest->timestamp_ms : segment->created_ms());
    }
    if (!log.segments().back()->empty()) add(log.log_end_offset(), now_ms);
    offsets.resize(wanted);
    return offsets;
}

/// Returns the offsets for version 0 of ListOffsets, the highest one first.
/// Source: Kafka 3.9, Partition.legacyFetchOffsetsForTimestamp.
sim::Result<std::vector<std::int64_t>, ErrorCode> old_style_offsets(
    sim::Fiber& fiber, BrokerServices& broker, std::int32_t replica_id, const std::string& topic,
    const wire::ListOffsetsRequest::Topic::Partition& asked) {
    constexpr std::int32_t kFromConsumer = -1;
    constexpr std::int32_t kFromDebugger = -2;  // Can also query followers.
    if (asked.timestamp < log::kEarliestTimestamp)
        return sim::Failure(ErrorCode::kUnsupportedVersion);
    const auto partition = TRY(broker.replicas.find(topic, asked.partition_index));
    const auto& log = partition->log();
    if (!log || (!partition->is_leader() && replica_id != kFromDebugger))
        return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    if (asked.max_num_offsets < 0) return sim::Failure(ErrorCode::kUnknownServerError);

    const std::int64_t now_ms = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
    auto offsets = offsets_before(*log, asked.timestamp, now_ms);
    std::ranges::reverse(offsets);
    offsets.resize(std::min(offsets.size(), static_cast<std::size_t>(asked.max_num_offsets)));
    const std::int64_t visible = log->high_watermark().value();
    const auto is_hidden = [&](std::int64_t offset) { return offset > visible; };
    if (replica_id == kFromConsumer && std::erase_if(offsets, is_hidden) > 0)
        offsets.insert(offsets.begin(), visible);
    return offsets;
}

wire::ListOffsetsResponse list_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                       const rpc::RequestContext& context,
                                       const wire::ListOffsetsRequest& request) {
    if (context.header.api_version > 0) return on_list_offsets(fiber, broker, context, request);
    wire::ListOffsetsResponse response;
    for (const auto& topic : request.topics) {
        auto& responses = response.topics.emplace_back();
        responses.name = topic.name;
        for (const auto& asked : topic.partitions) {
            const auto offsets =
                old_style_offsets(fiber, broker, request.replica_id, topic.name, asked);
            responses.partitions.push_back(
                {.partition_index = asked.partition_index,
                 .error_code = offsets ? ErrorCode::kNone : offsets.error(),
                 .old_style_offsets = offsets.value_or(std::vector<std::int64_t>())});
        }
    }
    return response;
}

}  // namespace

RequestTable<BrokerServices> zookeeper_offset_requests() {
    return {
        row<BrokerServices, wire::ListOffsetsRequest, &list_offsets>(0, 9),
        row<BrokerServices, wire::OffsetCommitRequest, &commit_offsets>(0, 9),
        row<BrokerServices, wire::OffsetFetchRequest, &fetch_offsets>(0, 9),
    };
}

}  // namespace assize::model::broker
