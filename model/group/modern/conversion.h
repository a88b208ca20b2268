#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/group/modern/group_changes.h"
#include "model/metadata/image.h"
#include "model/types.h"
#include "model/wire/messages/group_metadata_value.h"

namespace assize::model::group {

// Conversion of groups with members between the protocols: classic members stay in a group of the
// new protocol and keep their requests. Source: KIP-848, "Online migration".

/// Converts a classic group to the new protocol. Returns the group with its records, or none if the
/// members are not consumers or their metadata is invalid.
std::optional<GroupDraft> from_classic(const std::string& id, const wire::GroupMetadataValue& group,
                                       const metadata::TopicsImage& topics);

/// Returns true if the group has members, and all of them use the classic protocol.
bool has_only_classic_members(const ConsumerGroup& group);
/// Converts the group to a classic one, which has no leader yet and must rebalance.
/// Requires: has_only_classic_members().
void become_classic(GroupDraft& draft, const metadata::TopicsImage& topics, std::int64_t now_ms);

/// Returns the partitions by topic id, without those of missing topics.
TopicPartitions with_topic_ids(const std::vector<TopicPartition>& partitions,
                               const metadata::TopicsImage& topics);
std::vector<TopicPartition> with_topic_names(const TopicPartitions& partitions,
                                             const metadata::TopicsImage& topics);

}  // namespace assize::model::group
