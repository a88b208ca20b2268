// Commits, fetches and deletes offsets for GroupShard.

#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "model/coordinator/java_text.h"
#include "model/group/group_shard.h"
#include "model/group/group_shard_removals.h"
#include "model/wire/topic_entry.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

// The first request version with an error of its own for a missing group.
constexpr std::int16_t kFirstWithGroupNotFound = 9;
// Only records of version 1 have their own expiry.
constexpr std::int16_t kValueVersionWithExpiry = 1;

/// Returns the response for a partition with that offset, or without one.
template <class Partition>
Partition fetched(std::int32_t partition, const wire::OffsetCommitValue* value) {
    Partition answer;
    answer.partition_index = partition;
    answer.committed_offset = value ? value->offset : -1;
    answer.committed_leader_epoch = value ? value->leader_epoch : -1;
    answer.metadata = value ? value->metadata : "";
    return answer;
}

/// Returns true if the offset was committed for this topic, not for an earlier one with its name.
bool is_of_topic(const wire::OffsetCommitValue& value, const Uuid& topic_id) {
    return value.topic_id.is_zero() || topic_id.is_zero() || value.topic_id == topic_id;
}

/// Adds like Java: the sum wraps on overflow.
std::int64_t wrapping_sum(std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

/// Returns the record of a partition's offset in a request.
coordinator::Record record_of(const wire::OffsetCommitRequest& request,
                              const wire::OffsetCommitRequest::Topic& topic,
                              const wire::OffsetCommitRequest::Topic::Partition& partition,
                              std::int64_t now_ms) {
    wire::OffsetCommitValue value;
    value.offset = partition.committed_offset;
    value.leader_epoch = partition.committed_leader_epoch;
    value.metadata = partition.committed_metadata.value_or("");
    value.commit_timestamp = now_ms;
    value.topic_id = topic.topic_id;
    const bool expires = request.retention_time_ms != -1;
    if (expires) value.expire_timestamp = wrapping_sum(now_ms, request.retention_time_ms);
    return coordinator::make_record(
        wire::OffsetCommitKey{request.group_id, topic.name, partition.partition_index}, value,
        expires ? kValueVersionWithExpiry : wire::OffsetCommitValue::kVersionMax);
}

}  // namespace

// --- OffsetCommit.

ErrorCode GroupShard::refusal_of_classic_commit(const ClassicGroup* group,
                                                const wire::OffsetCommitRequest& request,
                                                std::int16_t version) const {
    const std::int32_t generation = request.generation_id_or_member_epoch;
    if (!group && generation >= 0) {
        return version >= kFirstWithGroupNotFound ? ErrorCode::kGroupIdNotFound
                                                  : ErrorCode::kIllegalGeneration;
    }
    // Without members any client can commit: tools, and consumers with manually assigned
    // partitions.
    const bool is_empty = !group || group->state() == ClassicState::kEmpty;
    if (is_empty && generation < 0) return ErrorCode::kNone;
    const ErrorCode error = group->check_member(request.member_id, request.group_instance_id);
    if (error != ErrorCode::kNone) return error;
    if (generation != group->generation()) return ErrorCode::kIllegalGeneration;
    return group->state() == ClassicState::kCompletingRebalance ? ErrorCode::kRebalanceInProgress
                                                                : ErrorCode::kNone;
}

bool GroupShard::takes_from_old_generation(const wire::OffsetCommitRequest& request) const {
    if (config_.bug != PlantedBug::kCommitFromOldGeneration) return false;
    const ConsumerGroup* modern = modern_.find(request.group_id);
    const ClassicGroup* classic = classic_.find(request.group_id);
    const std::int32_t generation = request.generation_id_or_member_epoch;
    const std::int32_t now = modern ? modern->epoch() : classic ? classic->generation() : 0;
    return 0 <= generation && generation < now;
}

ErrorCode GroupShard::refusal_of_commit(const wire::OffsetCommitRequest& request,
                                        std::int16_t version) const {
    const ConsumerGroup* modern = modern_.find(request.group_id);
    const ClassicGroup* classic = classic_.find(request.group_id);
    if (takes_from_old_generation(request)) return ErrorCode::kNone;
    return modern ? modern_.check_commit(request, version)
                  : refusal_of_classic_commit(classic, request, version);
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::records_of_commit(
    const wire::OffsetCommitRequest& request, ErrorCode refusal, coordinator::Now now) const {
    Outcome<wire::OffsetCommitResponse> outcome;
    for (const auto& topic : request.topics) {
        auto& answers = outcome.response.topics.emplace_back();
        answers.name = topic.name;
        answers.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions) {
            auto& answer = answers.partitions.emplace_back();
            answer.partition_index = partition.partition_index;
            answer.error_code = refusal;
            if (refusal != ErrorCode::kNone) continue;
            if (coordinator::java_length(partition.committed_metadata.value_or("")) >
                config_.offset_metadata_max_bytes) {
                answer.error_code = ErrorCode::kOffsetMetadataTooLarge;
                continue;
            }
            outcome.records.push_back(record_of(request, topic, partition, now.wall_ms));
        }
    }
    return outcome;
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::commit(
    const wire::OffsetCommitRequest& request, std::int16_t version, coordinator::Now now) {
    const ErrorCode refusal = refusal_of_commit(request, version);
    if (refusal == ErrorCode::kNone) classic_.on_commit(request.group_id, request.member_id, now);
    auto outcome = records_of_commit(request, refusal, now);
    outcome.on_appended = [this, member = request.member_id,
                           generation = request.generation_id_or_member_epoch](
                              const auto& records, Offset at, coordinator::Now) {
        for (const coordinator::Record& record : records) {
            const auto key = *coordinator::decode_key<wire::OffsetCommitKey>(record.key);
            const auto value = *coordinator::decode_value<wire::OffsetCommitValue>(*record.value);
            trace_->offset_committed({key.group, {key.topic, key.partition}, at}, value.offset,
                                     member, generation);
            at = next(at);
        }
    };
    return outcome;
}

// --- OffsetFetch.

wire::OffsetFetchResponse::Group GroupShard::fetch(const wire::OffsetFetchRequest::Group& request,
                                                   Offset committed,
                                                   RequireStable require_stable) const {
    using Topic = wire::OffsetFetchResponse::Group::Topic;
    wire::OffsetFetchResponse::Group response{.group_id = request.group_id};
    if (modern_.find(request.group_id)) response.error_code = modern_.check_fetch(request);
    if (response.error_code != ErrorCode::kNone) return response;
    const CommittedOffsets::Offsets& offsets = offsets_.of(request.group_id);
    const auto add = [&](const TopicPartition& partition, const wire::OffsetCommitValue* value) {
        if (require_stable == RequireStable::kYes && pending_.has(request.group_id, partition)) {
            auto unstable = fetched<Topic::Partition>(partition.partition, nullptr);
            unstable.error_code = ErrorCode::kUnstableOffsetCommit;
            return response.topics.back().partitions.push_back(unstable);
        }
        trace_->offset_fetched(request.group_id, partition,
                               value ? std::optional(value->offset) : std::nullopt,
                               require_stable == RequireStable::kYes);
        response.topics.back().partitions.push_back(
            fetched<Topic::Partition>(partition.partition, value));
    };
    if (!request.topics) {
        for (const auto& [partition, versions] : offsets) {
            const wire::OffsetCommitValue* value = versions.as_of(committed);
            if (!value) continue;
            wire::topic_in(response.topics, partition.topic, &Topic::name).topic_id =
                value->topic_id;
            add(partition, value);
        }
        return response;
    }
    for (const auto& asked : *request.topics) {
        response.topics.push_back({.name = asked.name, .topic_id = asked.topic_id});
        for (const std::int32_t index : asked.partition_indexes) {
            const TopicPartition partition{asked.name, index};
            const auto found = offsets.find(partition);
            const auto* value = found == offsets.end() ? nullptr : found->second.as_of(committed);
            if (value && !is_of_topic(*value, asked.topic_id)) value = nullptr;
            add(partition, value);
        }
    }
    return response;
}

// --- Deletion.

GroupShard::Outcome<wire::OffsetDeleteResponse> GroupShard::delete_offsets(
    const wire::OffsetDeleteRequest& request) {
    Outcome<wire::OffsetDeleteResponse> outcome;
    const ClassicGroup* classic = classic_.find(request.group_id);
    const ConsumerGroup* modern = modern_.find(request.group_id);
    if (!classic && !modern) {
        outcome.response.error_code = ErrorCode::kGroupIdNotFound;
        return outcome;
    }
    if (classic && classic->state() != ClassicState::kEmpty && !classic->is_consumer_group()) {
        outcome.response.error_code = ErrorCode::kNonEmptyGroup;
        return outcome;
    }
    std::set<TopicPartition> deleted;
    for (const auto& topic : request.topics) {
        auto& answers = outcome.response.topics.emplace_back();
        answers.name = topic.name;
        const bool is_read = modern ? modern->subscribed_topics().contains(topic.name)
                                    : classic->is_subscribed_to(topic.name);
        for (const auto& asked : topic.partitions) {
            answers.partitions.push_back(
                {.partition_index = asked.partition_index,
                 .error_code = is_read ? ErrorCode::kGroupSubscribedToTopic : ErrorCode::kNone});
            if (!is_read) deleted.insert({topic.name, asked.partition_index});
        }
    }
    delete_offsets_of(
        request.group_id,
        [&](const TopicPartition& each, const auto&) { return deleted.contains(each); },
        outcome.records);
    return with_removal_facts(std::move(outcome), OffsetRemoval::kDeleted);
}

GroupShard::Outcome<> GroupShard::delete_topics(const std::set<std::string>& topics) const {
    Outcome<> outcome;
    std::set<std::string> groups;
    for (const auto& [group, offsets] : offsets_.by_group()) groups.insert(group);
    for (const auto& [group, offsets] : pending_.by_group()) groups.insert(group);
    for (const std::string& group : groups) {
        delete_offsets_of(
            group,
            [&](const TopicPartition& each, const auto&) { return topics.contains(each.topic); },
            outcome.records);
    }
    return with_removal_facts(std::move(outcome), OffsetRemoval::kTopicDeleted);
}

}  // namespace assize::model::group
