#include "model/group/committed_offsets.h"

#include <utility>

namespace assize::model::group {

void CommittedOffsets::replay(const wire::OffsetCommitKey& key,
                              std::optional<wire::OffsetCommitValue> value, Offset at,
                              Offset committed) {
    const TopicPartition partition{key.topic, key.partition};
    Offsets& offsets = groups_[key.group];
    if (!value) {
        // Removes earlier tombstones that all readers see.
        std::erase_if(offsets, [&](const auto& each) { return each.second.is_gone(committed); });
    }
    if (value || offsets.contains(partition)) {
        std::optional<CommittedOffset> offset;
        if (value) offset = CommittedOffset{std::move(*value), at};
        offsets[partition].set(at, std::move(offset), committed);
    }
    if (offsets.empty()) groups_.erase(key.group);
}

void CommittedOffsets::commit(const std::string& group, const TopicPartition& partition,
                              CommittedOffset offset, Offset at, Offset committed) {
    auto& versions = groups_[group][partition];
    const CommittedOffset* present = versions.newest();
    if (present && present->written_at > offset.written_at) return;
    versions.set(at, std::move(offset), committed);
}

const CommittedOffsets::Offsets& CommittedOffsets::of(const std::string& group) const {
    return sim::value_or_empty(groups_, group);
}

std::size_t CommittedOffsets::count() const {
    std::size_t count = 0;
    for (const auto& [group, offsets] : groups_) {
        for (const auto& [partition, versions] : offsets) {
            if (versions.newest()) count += 1;
        }
    }
    return count;
}

void PendingOffsets::add(ProducerId producer, const wire::OffsetCommitKey& key,
                         CommittedOffset offset) {
    producers_[producer][key.group].insert_or_assign({key.topic, key.partition}, std::move(offset));
}

void PendingOffsets::remove(const wire::OffsetCommitKey& key) {
    for (auto& [producer, groups] : producers_) {
        const auto group = groups.find(key.group);
        if (group == groups.end()) continue;
        group->second.erase({key.topic, key.partition});
        if (group->second.empty()) groups.erase(group);
    }
}

std::map<std::string, PendingOffsets::Offsets> PendingOffsets::take(ProducerId producer) {
    auto taken = producers_.extract(producer);
    if (taken.empty()) return {};
    return std::move(taken.mapped());
}

bool PendingOffsets::has(const std::string& group, const TopicPartition& partition) const {
    for (const auto& [producer, groups] : producers_) {
        const auto found = groups.find(group);
        if (found != groups.end() && found->second.contains(partition)) return true;
    }
    return false;
}

PendingOffsets::Offsets PendingOffsets::of(const std::string& group) const {
    Offsets all;
    for (const auto& [producer, groups] : producers_) {
        const auto found = groups.find(group);
        if (found != groups.end()) all.insert(found->second.begin(), found->second.end());
    }
    return all;
}

std::map<std::string, PendingOffsets::Offsets> PendingOffsets::by_group() const {
    std::map<std::string, Offsets> all;
    for (const auto& [producer, groups] : producers_) {
        for (const auto& [group, offsets] : groups) {
            all[group].insert(offsets.begin(), offsets.end());
        }
    }
    return all;
}

}  // namespace assize::model::group
