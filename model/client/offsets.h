#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/types.h"

namespace assize::model::client {

/// A committed position in a partition: the offset of the next record to read, the leader epoch of
/// the record before it, and a text of the application.
struct OffsetAndMetadata {
    Offset offset;
    std::optional<LeaderEpoch> leader_epoch = std::nullopt;
    std::string metadata = {};

    bool operator==(const OffsetAndMetadata&) const = default;
};

using Offsets = std::map<TopicPartition, OffsetAndMetadata>;
/// None for a partition without a committed offset.
using FetchedOffsets = std::map<TopicPartition, std::optional<OffsetAndMetadata>>;

/// The membership of a consumer, as the consumer knows it. A transaction that commits its offsets
/// includes it, so that the group rejects offsets of a member that has lost its partitions
/// (KIP-447).
struct GroupMetadata {
    std::string group_id;
    std::int32_t generation = -1;  // The member epoch for the protocol `consumer`.
    std::string member_id = {};
    std::optional<std::string> instance_id = std::nullopt;

    bool operator==(const GroupMetadata&) const = default;
};

/// Whether a response waits until no transaction with offsets of the group is open.
enum class StableOffsets : std::uint8_t { kNo, kYes };

/// The id of a member in its group, and its generation or member epoch.
struct MemberIdentity {
    std::string member_id = {};                             // Empty until assigned.
    std::optional<std::int32_t> generation = std::nullopt;  // None if not a member.

    bool operator==(const MemberIdentity&) const = default;
};

}  // namespace assize::model::client
