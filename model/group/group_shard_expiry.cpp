// Expiry of committed offsets for GroupShard.

#include <algorithm>
#include <iterator>

#include "model/group/group_shard.h"
#include "model/group/group_shard_removals.h"
#include "model/wire/messages/group_metadata_key.h"

namespace assize::model::group {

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
                                std::vector<coordinator::Record>& records) const {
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
    return with_removal_facts(std::move(outcome), OffsetRemoval::kExpired);
}

}  // namespace assize::model::group
