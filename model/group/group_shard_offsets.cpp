#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "model/coordinator/java_text.h"
#include "model/group/group_shard.h"
#include "model/planted_bug_list.h"
#include "model/wire/messages/group_metadata_key.h"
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
    Partition response;
    response.partition_index = partition;
    response.committed_offset = value ? value->offset : -1;
    response.committed_leader_epoch = value ? value->leader_epoch : -1;
    response.metadata = value ? value->metadata : "";
    return response;
}

/// Returns true if the offset was committed for this topic, not for an earlier one with its name.
bool concerns_topic(const wire::OffsetCommitValue& value, const Uuid& topic_id) {
    return value.topic_id.is_zero() || topic_id.is_zero() || value.topic_id == topic_id;
}

/// Adds like Java: the sum wraps on overflow.
std::int64_t wrapping_sum(std::int64_t a, std::int64_t b) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

bool has_too_much_metadata(const wire::OffsetCommitRequest::Topic::Partition& partition,
                           const config::BrokerConfig& config) {
    return coordinator::java_length(partition.committed_metadata.value_or("")) >
           config.offset_metadata_max_bytes;
}

/// Returns the part of a request for which Kafka checks the epochs of the partitions.
wire::OffsetCommitRequest with_valid_metadata(wire::OffsetCommitRequest request,
                                              const config::BrokerConfig& config) {
    for (auto& topic : request.topics) {
        std::erase_if(topic.partitions,
                      [&](const auto& each) { return has_too_much_metadata(each, config); });
    }
    std::erase_if(request.topics, [](const auto& topic) { return topic.partitions.empty(); });
    return request;
}

/// Returns the record of a partition's offset in a request.
coordinator::CoordinatorRecord record_of(
    const wire::OffsetCommitRequest& request, const wire::OffsetCommitRequest::Topic& topic,
    const wire::OffsetCommitRequest::Topic::Partition& partition, std::int64_t now_ms) {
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

// Up to this version of TxnOffsetCommit, clients know no other error for a late commit.
constexpr std::int16_t kLastWithIllegalGeneration = 5;

ErrorCode error_of_txn_offset_commit(ErrorCode error, std::int16_t version) {
    const bool is_new =
        error == ErrorCode::kStaleMemberEpoch || error == ErrorCode::kGroupIdNotFound;
    return is_new && version <= kLastWithIllegalGeneration ? ErrorCode::kIllegalGeneration : error;
}

}  // namespace

// --- Commits, fetches and deletes offsets for GroupShard.

// --- OffsetCommit.

ErrorCode GroupShard::rejection_of_classic_commit(const ClassicGroup* group,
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

ErrorCode GroupShard::rejection_of_commit(const wire::OffsetCommitRequest& request,
                                          std::int16_t version) const {
    const ConsumerGroup* modern = modern_.find(request.group_id);
    const ClassicGroup* classic = classic_.find(request.group_id);
    if (takes_from_old_generation(request)) return ErrorCode::kNone;
    return modern ? modern_.check_commit(with_valid_metadata(request, config_), version)
                  : rejection_of_classic_commit(classic, request, version);
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::records_of_commit(
    const wire::OffsetCommitRequest& request, ErrorCode rejection, coordinator::Now now) const {
    Outcome<wire::OffsetCommitResponse> outcome;
    for (const auto& topic : request.topics) {
        auto& responses = outcome.response.topics.emplace_back();
        responses.name = topic.name;
        responses.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions) {
            auto& response = responses.partitions.emplace_back();
            response.partition_index = partition.partition_index;
            response.error_code = rejection;
            if (rejection != ErrorCode::kNone) continue;
            if (has_too_much_metadata(partition, config_)) {
                response.error_code = ErrorCode::kOffsetMetadataTooLarge;
                continue;
            }
            outcome.records.push_back(record_of(request, topic, partition, now.wall_ms));
        }
    }
    return outcome;
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::commit(
    const wire::OffsetCommitRequest& request, std::int16_t version, coordinator::Now now) {
    const ErrorCode rejection = rejection_of_commit(request, version);
    if (rejection == ErrorCode::kNone) classic_.on_commit(request.group_id, request.member_id, now);
    auto outcome = records_of_commit(request, rejection, now);
    // Kafka creates the group in memory even if it writes no offset.
    if (rejection == ErrorCode::kNone && outcome.records.empty() && !modern_.find(request.group_id))
        classic_.create_simple(request.group_id);
    outcome.on_appended = [this, member = request.member_id,
                           generation = request.generation_id_or_member_epoch](
                              const auto& records, Offset at, coordinator::Now) {
        for (const coordinator::CoordinatorRecord& record : records) {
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
        if (value && config_.bug == PlantedBug::kFetchedOffsetTooHigh) {
            response.topics.back().partitions.back().committed_offset =
                wrapping_sum(value->offset, 1);
        }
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
            if (value && !concerns_topic(*value, asked.topic_id)) value = nullptr;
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
        auto& responses = outcome.response.topics.emplace_back();
        responses.name = topic.name;
        const bool is_read = modern ? modern->subscribed_topics().contains(topic.name)
                                    : classic->is_subscribed_to(topic.name);
        for (const auto& asked : topic.partitions) {
            responses.partitions.push_back(
                {.partition_index = asked.partition_index,
                 .error_code = is_read ? ErrorCode::kGroupSubscribedToTopic : ErrorCode::kNone});
            if (!is_read) deleted.insert({topic.name, asked.partition_index});
        }
    }
    delete_offsets_of(
        request.group_id,
        [&](const TopicPartition& each, const auto&) { return deleted.contains(each); },
        outcome.records);
    return with_removal_events(std::move(outcome), OffsetRemoval::kDeleted);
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
    return with_removal_events(std::move(outcome), OffsetRemoval::kTopicDeleted);
}

// --- Offsets in transactions for GroupShard.

/// Unlike for a plain commit, the state of the group does not matter, and a request with neither a
/// member nor a generation is accepted: old clients send none.
ErrorCode GroupShard::rejection_in_transaction(const wire::OffsetCommitRequest& request) const {
    const ConsumerGroup* modern = modern_.find(request.group_id);
    const ClassicGroup* classic = classic_.find(request.group_id);
    const std::int32_t generation = request.generation_id_or_member_epoch;
    if (!modern && !classic && generation >= 0) return ErrorCode::kGroupIdNotFound;
    if (generation < 0 && request.member_id.empty() && !request.group_instance_id) {
        return ErrorCode::kNone;
    }
    if (takes_from_old_generation(request)) return ErrorCode::kNone;
    if (modern)
        return modern_.check_commit(with_valid_metadata(request, config_),
                                    wire::OffsetCommitRequest::kVersionMax);
    const bool is_empty = !classic || classic->state() == ClassicState::kEmpty;
    if (is_empty && generation < 0) return ErrorCode::kNone;
    const ErrorCode error = classic->check_member(request.member_id, request.group_instance_id);
    if (error != ErrorCode::kNone) return error;
    return generation == classic->generation() ? ErrorCode::kNone : ErrorCode::kIllegalGeneration;
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::commit_in_transaction(
    const wire::OffsetCommitRequest& request, const coordinator::WriteTransaction& transaction,
    std::int16_t version, coordinator::Now now) {
    const ErrorCode rejection =
        error_of_txn_offset_commit(rejection_in_transaction(request), version);
    auto outcome = records_of_commit(request, rejection, now);
    if (rejection == ErrorCode::kNone && outcome.records.empty() && !modern_.find(request.group_id))
        classic_.create_simple(request.group_id);
    for (coordinator::CoordinatorRecord& record : outcome.records) {
        record.producer_id = transaction.producer_id;
    }
    outcome.transaction = transaction;
    outcome.on_appended = [this, transaction, member = request.member_id,
                           generation = request.generation_id_or_member_epoch](
                              const auto& records, Offset at, coordinator::Now) {
        for (const coordinator::CoordinatorRecord& record : records) {
            const auto key = *coordinator::decode_key<wire::OffsetCommitKey>(record.key);
            const auto value = *coordinator::decode_value<wire::OffsetCommitValue>(*record.value);
            trace_->offset_pending({key.group, {key.topic, key.partition}, at}, value.offset,
                                   {key.group, member, generation},
                                   {transaction.producer_id, transaction.producer_epoch});
            at = next(at);
        }
    };
    return outcome;
}

void GroupShard::replay_offset(const wire::OffsetCommitKey& key,
                               const coordinator::CoordinatorRecord& record, Offset at,
                               Offset committed) {
    auto value = record.value ? coordinator::decode_value<wire::OffsetCommitValue>(*record.value)
                              : std::nullopt;
    const bool is_pending =
        record.producer_id && config_.bug != PlantedBug::kOffsetsOutsideTransaction;
    if (value && is_pending) {
        return pending_.add(*record.producer_id, key, CommittedOffset{std::move(*value), at});
    }
    if (!value) pending_.remove(key);
    offsets_.replay(key, std::move(value), at, committed);
}

void GroupShard::end_transaction(const wire::EndTransactionMarker& marker, Offset at,
                                 Offset committed) {
    const bool commits = marker.result == wire::TransactionResult::kCommit;
    for (auto& [group, offsets] : pending_.take(marker.producer_id)) {
        for (auto& [partition, offset] : offsets) {
            if (commits) offsets_.commit(group, partition, std::move(offset), at, committed);
        }
        trace_->pending_offsets_decided(group, marker, at);
    }
}

// --- Expiry of committed offsets for GroupShard.

bool GroupShard::is_expired(const ClassicGroup& group, const TopicPartition& partition,
                            const wire::OffsetCommitValue& value, std::int64_t now_ms) const {
    const bool is_empty = group.state() == ClassicState::kEmpty;
    if (!is_empty && group.state() != ClassicState::kStable) return false;
    if (!is_empty && !group.subscribed_topics()) return false;
    if (group.is_subscribed_to(partition.topic)) return false;
    // The offsets of a group that had members expire together, counted from when the last one left.
    const bool had_members = is_empty && group.protocol_type();
    return is_expired(value,
                      had_members ? group.state_since_ms().value_or(value.commit_timestamp)
                                  : value.commit_timestamp,
                      now_ms);
}

bool GroupShard::is_expired(const wire::OffsetCommitValue& value, std::int64_t since_ms,
                            std::int64_t now_ms) const {
    if (value.expire_timestamp != -1) return now_ms >= value.expire_timestamp;
    return now_ms - since_ms >= config_.offsets_retention / sim::Duration::milliseconds(1);
}

template <class IsExpired>
bool GroupShard::expire_offsets(const std::string& group, IsExpired is_over,
                                std::vector<coordinator::CoordinatorRecord>& records) const {
    bool keeps_any = false;
    delete_offsets_of(
        group,
        [&](const TopicPartition& partition, const wire::OffsetCommitValue& value) {
            const bool goes = !pending_.has(group, partition) && is_over(partition, value);
            keeps_any = keeps_any || !goes;
            return goes;
        },
        records);
    return keeps_any;
}

GroupShard::Outcome<> GroupShard::clean_up(coordinator::Now now) const {
    Outcome<> outcome;
    for (const auto& [id, each] : classic_.groups()) {
        const ClassicGroup& group = each;
        const auto is_over = [&](const auto& partition, const auto& value) {
            return is_expired(group, partition, value, now.wall_ms);
        };
        const bool keeps_any = expire_offsets(id, is_over, outcome.records);
        if (keeps_any || group.state() != ClassicState::kEmpty) continue;
        outcome.records.push_back(coordinator::tombstone(wire::GroupMetadataKey{id}));
    }
    for (const auto& [id, group] : modern_.groups()) {
        const auto is_over = [&, read = group->subscribed_topics()](const auto& partition,
                                                                    const auto& value) {
            return !read.contains(partition.topic) &&
                   is_expired(value, value.commit_timestamp, now.wall_ms);
        };
        if (expire_offsets(id, is_over, outcome.records) || !group->members().empty()) continue;
        std::ranges::move(modern_.erase(id), std::back_inserter(outcome.records));
    }
    return with_removal_events(std::move(outcome), OffsetRemoval::kExpired);
}

}  // namespace assize::model::group
