#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about consumer groups, emitted by their coordinators. Subjects: the group (kind
// "group", name the group's id, interval [generation, generation + 1)), and the records (kind
// "records", name "topic-partition", interval [offset, offset + 1)) if an offset is committed.
// For the protocol `consumer` (KIP-848), `generation` is the group epoch, and for a member the
// member epoch. `coordinator_epoch` is the leader epoch of the partition of
// __consumer_offsets.

struct CoordinatorLoaded {
    static constexpr std::string_view kName = "coordinator_loaded";
    static constexpr std::string_view kMeaning =
        "a broker became the coordinator of the groups in a partition, and has loaded them";
    std::string_view partition;
    std::int32_t coordinator_epoch;
    std::int64_t end;
    std::int64_t groups;
    std::int64_t offsets;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &CoordinatorLoaded::partition, "partition of __consumer_offsets");
        field("coordinator_epoch", &CoordinatorLoaded::coordinator_epoch,
              "leader epoch of the coordinator");
        field("end", &CoordinatorLoaded::end, "log end up to which it was read");
        field("groups", &CoordinatorLoaded::groups, "number of groups in it");
        field("offsets", &CoordinatorLoaded::offsets, "number of committed offsets in it");
    }
};

struct CoordinatorUnloaded {
    static constexpr std::string_view kName = "coordinator_unloaded";
    static constexpr std::string_view kMeaning =
        "a broker is no longer the coordinator of the groups in a partition";
    std::string_view partition;
    std::int32_t coordinator_epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &CoordinatorUnloaded::partition, "partition of __consumer_offsets");
        field("coordinator_epoch", &CoordinatorUnloaded::coordinator_epoch,
              "leader epoch in which it was the coordinator");
    }
};

struct GroupStateChanged {
    static constexpr std::string_view kName = "group_state_changed";
    static constexpr std::string_view kMeaning = "a group changed its state or its generation";
    std::string_view group;
    std::string_view protocol;
    std::int32_t coordinator_epoch;
    std::string_view from;
    std::string_view to;
    std::int32_t generation;
    std::int32_t members;
    std::string_view reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &GroupStateChanged::group, "group id");
        field("protocol", &GroupStateChanged::protocol, "classic or consumer");
        field("coordinator_epoch", &GroupStateChanged::coordinator_epoch,
              "leader epoch of the coordinator");
        field("from", &GroupStateChanged::from, "Kafka's name of the old state; empty if new");
        field("to", &GroupStateChanged::to, "Kafka's name of the new state");
        field("generation", &GroupStateChanged::generation, "generation of the group");
        field("members", &GroupStateChanged::members, "number of members");
        field("reason", &GroupStateChanged::reason, "reason for the change");
    }
};

struct GroupMemberAdded {
    static constexpr std::string_view kName = "group_member_added";
    static constexpr std::string_view kMeaning = "a coordinator added a member to a group";
    std::string_view group;
    std::string_view member;
    std::string_view instance;
    std::int32_t generation;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &GroupMemberAdded::group, "group id");
        field("member", &GroupMemberAdded::member, "member id");
        field("instance", &GroupMemberAdded::instance, "group.instance.id; empty if dynamic");
        field("generation", &GroupMemberAdded::generation, "generation of the group");
    }
};

/// Reason why a coordinator removed a member from its group.
enum class MemberRemoval : std::uint8_t {
    kLeft,              // It asked to leave.
    kSessionExpired,    // No heartbeat came in time.
    kRebalanceTimeout,  // It did not join, sync or revoke partitions in time.
    kReplaced,          // Another process joined with its group.instance.id.
    kGroupFull,         // Other members took the last places in a rebalance.
};
ENUM_NAMES(MemberRemoval);

struct GroupMemberRemoved {
    static constexpr std::string_view kName = "group_member_removed";
    static constexpr std::string_view kMeaning = "a coordinator removed a member from a group";
    std::string_view group;
    std::string_view member;
    std::int32_t generation;
    MemberRemoval reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &GroupMemberRemoved::group, "group id");
        field("member", &GroupMemberRemoved::member, "member id");
        field("generation", &GroupMemberRemoved::generation, "generation of the group");
        field("reason", &GroupMemberRemoved::reason,
              "left, session_expired, rebalance_timeout, replaced or group_full");
    }
};

struct MemberAssigned {
    static constexpr std::string_view kName = "member_assigned";
    static constexpr std::string_view kMeaning = "a coordinator stored the assignment of a member";
    std::string_view group;
    std::string_view member;
    std::int32_t coordinator_epoch;
    std::int32_t generation;
    std::string_view partitions;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &MemberAssigned::group, "group id");
        field("member", &MemberAssigned::member, "member id");
        field("coordinator_epoch", &MemberAssigned::coordinator_epoch,
              "leader epoch of the coordinator");
        field("generation", &MemberAssigned::generation,
              "generation of a classic group, or the member epoch");
        field("partitions", &MemberAssigned::partitions,
              "all assigned topic-partitions, separated by spaces");
    }
};

struct OffsetCommitted {
    static constexpr std::string_view kName = "offset_committed";
    static constexpr std::string_view kMeaning =
        "a coordinator wrote a committed offset of a group";
    std::string_view group;
    std::string_view partition;
    std::int64_t offset;
    std::string_view member;
    std::int32_t generation;
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &OffsetCommitted::group, "group id");
        field("partition", &OffsetCommitted::partition, "topic-partition");
        field("offset", &OffsetCommitted::offset, "offset of the next record to read");
        field("member", &OffsetCommitted::member, "id of the member that committed; empty if none");
        field("generation", &OffsetCommitted::generation,
              "generation in the request; -1 if committed from outside of the group");
        field("coordinator_epoch", &OffsetCommitted::coordinator_epoch,
              "leader epoch of the coordinator");
        field("written_at", &OffsetCommitted::written_at,
              "offset of this record in __consumer_offsets");
    }
};

/// Reason why a committed offset was removed.
enum class OffsetRemoval : std::uint8_t { kExpired, kDeleted, kTopicDeleted };
ENUM_NAMES(OffsetRemoval);

struct CommittedOffsetRemoved {
    static constexpr std::string_view kName = "committed_offset_removed";
    static constexpr std::string_view kMeaning =
        "a coordinator removed a committed offset of a group";
    std::string_view group;
    std::string_view partition;
    OffsetRemoval reason;
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &CommittedOffsetRemoved::group, "group id");
        field("partition", &CommittedOffsetRemoved::partition, "topic-partition");
        field("reason", &CommittedOffsetRemoved::reason, "expired, deleted or topic_deleted");
        field("coordinator_epoch", &CommittedOffsetRemoved::coordinator_epoch,
              "leader epoch of the coordinator");
        field("written_at", &CommittedOffsetRemoved::written_at,
              "offset of the tombstone in __consumer_offsets");
    }
};

struct CommittedOffsetFetched {
    static constexpr std::string_view kName = "committed_offset_fetched";
    static constexpr std::string_view kMeaning =
        "a coordinator returned a committed offset of a group";
    std::string_view group;
    std::string_view partition;
    std::optional<std::int64_t> offset;
    std::int32_t coordinator_epoch;
    bool require_stable;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("group", &CommittedOffsetFetched::group, "group id");
        field("partition", &CommittedOffsetFetched::partition, "topic-partition");
        field("offset", &CommittedOffsetFetched::offset,
              "the committed offset; none if there is none");
        field("coordinator_epoch", &CommittedOffsetFetched::coordinator_epoch,
              "leader epoch of the coordinator");
        field("require_stable", &CommittedOffsetFetched::require_stable,
              "true if the response had to wait for open transactions");
    }
};

using GroupFacts = std::tuple<CoordinatorLoaded, CoordinatorUnloaded, GroupStateChanged,
                              GroupMemberAdded, GroupMemberRemoved, MemberAssigned, OffsetCommitted,
                              CommittedOffsetRemoved, CommittedOffsetFetched>;

}  // namespace assize::model
