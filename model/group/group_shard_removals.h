#pragma once

#include <utility>
#include <vector>

#include "model/group/group_shard.h"

namespace assize::model::group {

// Removal of committed offsets, shared by several files of GroupShard.

template <class IsWanted>
void GroupShard::delete_offsets_of(const std::string& group, IsWanted is_wanted,
                                   std::vector<coordinator::Record>& records) const {
    for (const auto& [partition, offset] : offsets_.of(group)) {
        const wire::OffsetCommitValue* value = offset.newest();
        if (!value || !is_wanted(partition, *value)) continue;
        records.push_back(coordinator::tombstone(
            wire::OffsetCommitKey{group, partition.topic, partition.partition}));
    }
    // A tombstone also deletes the pending offsets of transactions for the partition.
    const CommittedOffsets::Offsets& committed = offsets_.of(group);
    for (const auto& [partition, pending] : pending_.of(group)) {
        const auto known = committed.find(partition);
        if (known != committed.end() && known->second.newest()) continue;
        if (!is_wanted(partition, pending)) continue;
        records.push_back(coordinator::tombstone(
            wire::OffsetCommitKey{group, partition.topic, partition.partition}));
    }
}

template <class Response>
GroupShard::Outcome<Response> GroupShard::with_removal_facts(Outcome<Response> outcome,
                                                             OffsetRemoval reason) const {
    outcome.on_appended = [trace = trace_, reason](const auto& records, Offset at,
                                                   coordinator::Now) {
        for (const coordinator::Record& record : records) {
            const Offset written_at = std::exchange(at, next(at));
            const auto type = coordinator::type_of(record.key);
            if (type == wire::ConsumerGroupMetadataKey::kRecordId) {
                const auto deleted =
                    coordinator::decode_key<wire::ConsumerGroupMetadataKey>(record.key);
                trace->state_changed({.group = deleted->group_id,
                                      .protocol = "consumer",
                                      .from = "Empty",
                                      .to = "Dead",
                                      .generation = 0,
                                      .members = 0,
                                      .reason = "the group was deleted"});
            }
            if (type != wire::OffsetCommitKey::kRecordId) continue;
            const auto key = *coordinator::decode_key<wire::OffsetCommitKey>(record.key);
            trace->offset_removed({key.group, {key.topic, key.partition}, written_at}, reason);
        }
    };
    return outcome;
}

}  // namespace assize::model::group
