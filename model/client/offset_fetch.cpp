#include "model/client/offset_fetch.h"

#include <string>

#include "model/client/versions.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/topic_entry.h"

namespace assize::model::client {
namespace {

using FetchedGroup = wire::OffsetFetchResponse::Group;

wire::OffsetFetchRequest request_for(const std::string& group, const OffsetFetchQuery& question) {
    using Topic = wire::OffsetFetchRequest::Group::Topic;
    wire::OffsetFetchRequest request{.require_stable =
                                         question.require_stable == StableOffsets::kYes};
    auto& asked = request.groups.emplace_back();
    asked.group_id = group;
    if (question.member.generation) {
        asked.member_id = question.member.member_id;
        asked.member_epoch = *question.member.generation;
    }
    if (!question.partitions) {
        asked.topics.reset();
        return request;
    }
    for (const TopicPartition& partition : *question.partitions) {
        wire::topic_in(*asked.topics, partition.topic, &Topic::name)
            .partition_indexes.push_back(partition.partition);
    }
    return request;
}

template <class Partition>
std::optional<OffsetAndMetadata> offset_in(const Partition& reported) {
    if (reported.committed_offset < 0) return std::nullopt;
    OffsetAndMetadata offset{.offset = Offset(reported.committed_offset),
                             .metadata = reported.metadata.value_or("")};
    if (reported.committed_leader_epoch >= 0) {
        offset.leader_epoch = LeaderEpoch(reported.committed_leader_epoch);
    }
    return offset;
}

/// Version 0 answers UNKNOWN_TOPIC_OR_PARTITION also for a partition without an offset.
sim::Result<FetchedOffsets, wire::ErrorCode> fetch_from_zookeeper(
    sim::Fiber& fiber, Coordinator& broker, const std::vector<TopicPartition>& partitions,
    sim::Deadline deadline) {
    wire::OffsetFetchRequest request{.group_id = broker.group()};
    for (const TopicPartition& partition : partitions) {
        wire::topic_in(*request.topics, partition.topic, &wire::OffsetFetchRequest::Topic::name)
            .partition_indexes.push_back(partition.partition);
    }
    const auto response = TRY(broker.call(fiber, request, versions::kOffsetsInZooKeeper, deadline));
    FetchedOffsets offsets;
    for (const auto& topic : response.topics) {
        for (const auto& reported : topic.partitions) {
            if (reported.error_code != wire::ErrorCode::kNone &&
                reported.error_code != wire::ErrorCode::kUnknownTopicOrPartition) {
                return sim::Failure(reported.error_code);
            }
            offsets.emplace(TopicPartition{topic.name, reported.partition_index},
                            offset_in(reported));
        }
    }
    return offsets;
}

}  // namespace

sim::Result<FetchedOffsets, wire::ErrorCode> fetch_offsets(sim::Fiber& fiber,
                                                           Coordinator& coordinator,
                                                           const OffsetFetchQuery& question,
                                                           sim::Deadline deadline) {
    if (coordinator.is_for_zookeeper()) {
        return fetch_from_zookeeper(fiber, coordinator, *question.partitions, deadline);
    }
    const auto response = TRY(coordinator.call(fiber, request_for(coordinator.group(), question),
                                               versions::kOffsetFetch, deadline));
    if (response.groups.empty()) return sim::Failure(wire::ErrorCode::kUnknownServerError);
    const FetchedGroup& group = response.groups.front();
    if (group.error_code != wire::ErrorCode::kNone) {
        coordinator.on_error(group.error_code);
        return sim::Failure(group.error_code);
    }
    FetchedOffsets offsets;
    for (const auto& topic : group.topics) {
        for (const auto& reported : topic.partitions) {
            if (reported.error_code != wire::ErrorCode::kNone)
                return sim::Failure(reported.error_code);
            offsets.emplace(TopicPartition{topic.name, reported.partition_index},
                            offset_in(reported));
        }
    }
    return offsets;
}

}  // namespace assize::model::client
