#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/coordinator/record.h"
#include "model/group/modern/consumer_group.h"
#include "model/group/modern/member_assignment.h"
#include "model/metadata/image.h"
#include "model/metadata/shared.h"

namespace assize::model::group {

/// A pending change of a group. Each record is applied to a copy of the group when it is written,
/// so that the next step sees its effect. The group itself changes when the records are in the log.
/// No copy is made before the first record.
class GroupDraft {
public:
    explicit GroupDraft(metadata::Shared<ConsumerGroup> group) : group_(std::move(group)) {}

    const ConsumerGroup& group() const { return *group_; }
    const std::string& id() const { return group_->id(); }

    template <class Key, class Value>
    void write(const Key& key, const Value& value) {
        records_.push_back(coordinator::make_record(key, value));
        group_.edit().replay(key, std::optional(value));
    }
    /// Writes a tombstone.
    template <class Value, class Key>
    void erase(const Key& key) {
        records_.push_back(coordinator::tombstone(key));
        group_.edit().replay(key, std::optional<Value>());
    }

    /// Writes a record that belongs to the same log, but not to this group.
    void write_beside(coordinator::CoordinatorRecord record) {
        records_.push_back(std::move(record));
    }

    std::vector<coordinator::CoordinatorRecord> take_records() {
        return std::exchange(records_, {});
    }

private:
    metadata::Shared<ConsumerGroup> group_;
    std::vector<coordinator::CoordinatorRecord> records_;
};

// Functions that write the records of a group of the new protocol, one for each change.

void write_assignment(GroupDraft& draft, const std::string& member,
                      const MemberAssignment& assignment);
void write_target(GroupDraft& draft, const std::string& member, const TopicPartitions& target);

/// Returns a hash of the subscribed topics that exist: their names, ids and numbers of partitions.
/// Returns 0 if there are none.
std::int64_t hash_of_topics(const ConsumerGroup& group, const metadata::TopicsImage& topics);
/// Stores the epoch of a new group.
void write_first_epoch(GroupDraft& draft);
/// Starts the next epoch of the group, which requires a new target assignment.
void bump_epoch(GroupDraft& draft, const metadata::TopicsImage& topics);

/// Computes the target assignment for the epoch of the group.
void update_target(GroupDraft& draft, const metadata::TopicsImage& topics, std::int64_t now_ms);

/// Removes the topics of regular expressions that no member subscribes to any more.
void erase_unused_expressions(GroupDraft& draft);
/// Requires: it is a member.
void erase_member(GroupDraft& draft, const std::string& member);
/// Starts the next epoch after members were erased. The others get their partitions with the next
/// target assignment.
void reassign_erased(GroupDraft& draft, const metadata::TopicsImage& topics);
/// Moves a static member and its partitions to another member id. It then rejoins the group.
void replace_member(GroupDraft& draft, const std::string& old_id, const std::string& new_id);
/// Deletes all records of the group.
void erase_group(GroupDraft& draft);

}  // namespace assize::model::group
