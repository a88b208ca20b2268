#include "checkers/invariants/group/group_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

using Step = std::pair<std::string_view, std::string_view>;

/// The allowed state changes of a classic group. In addition, any state may change to Dead.
/// Source: docs/internals/rules.md#classic-groups.
constexpr auto kClassicSteps = std::to_array<Step>({
    {"Empty", "PreparingRebalance"},
    {"Stable", "PreparingRebalance"},
    {"CompletingRebalance", "PreparingRebalance"},
    {"PreparingRebalance", "CompletingRebalance"},
    {"PreparingRebalance", "Empty"},
    {"CompletingRebalance", "Stable"},
});

}  // namespace

void RecreatedTopics::on(const TopicCreated& event) {
    if (created_.insert(event.topic).second) return;
    for (auto& [group, topics] : unnoticed_) topics.insert(event.topic);
}

std::set<std::string> RecreatedTopics::on(const GroupStateChanged& event) {
    std::set<std::string>& topics = unnoticed_[std::string(event.group)];
    if (event.reason != model::kSubscriptionReason && event.to != "CompletingRebalance") return {};
    return std::exchange(topics, {});
}

void GroupChecker::on_event(const Events& event) {
    topic_.on_event(event);
    if (const auto* created = event.as<TopicCreated>()) {
        for (auto& [key, group] : groups_) forget_assignments(created->topic, group);
        return recreated_.on(*created);
    }
    if (!event.emitter) return;
    if (const auto* loaded = event.as<CoordinatorLoaded>()) {
        return forget_groups(event.emitter->process, loaded->partition);
    }
    const auto take = [&](const auto* payload) {
        if (!payload) return false;
        const std::pair key{event.emitter->process, std::string(payload->group)};
        Group& group = groups_.try_emplace(key, Group{.id = key.second}).first->second;
        on(*payload, group);
        return true;
    };
    static_cast<void>(take(event.as<OffsetCommitted>()) || take(event.as<GroupStateChanged>()) ||
                      take(event.as<MemberAssigned>()) || take(event.as<GroupMemberAdded>()) ||
                      take(event.as<GroupMemberRemoved>()) ||
                      take(event.as<CommittedOffsetRemoved>()) || take(event.as<OffsetPending>()));
}

/// Forgets the groups that a coordinator had in one partition of __consumer_offsets. After the
/// coordinator has loaded the partition, it reports all groups that still exist.
void GroupChecker::forget_groups(sim::ProcessId coordinator, std::string_view partition) {
    std::erase_if(groups_, [&](const auto& entry) {
        return entry.first.first == coordinator &&
               topic_.partition_of(entry.first.second) == partition;
    });
}

/// Forgets the assigned partitions of an earlier topic with this name. The new protocol assigns
/// partitions by topic id, so these partitions are unrelated to the new topic's partitions.
void GroupChecker::forget_assignments(std::string_view topic, Group& group) {
    if (group.is_classic()) return;
    for (auto& [id, member] : group.members) {
        if (member.epoch > group.generation) continue;  // It was assigned after the change.
        std::erase_if(member.partitions,
                      [&](const std::string& each) { return topic_of(each) == topic; });
    }
}

void GroupChecker::violate(Invariant invariant, const Group& group, std::string expected,
                           std::string observed, sim::EventId witness) {
    ViolationAbout about{fmt::format("group {}", group.id)};
    // A correct coordinator can load conflicting members from a log that lacks records.
    if (invariant == Invariant::kOneMemberPerPartition || invariant == Invariant::kUniqueMemberIds)
        about.group = group.id;
    violations_.add(invariant, std::move(about), std::move(expected), std::move(observed),
                    {witness});
}

// --- States and generations.

void GroupChecker::on(const GroupStateChanged& event, Group& group) {
    for (const std::string& topic : recreated_.on(event)) forget_assignments(topic, group);
    // A coordinator may fail to write the first record of a new classic group. The coordinator then
    // drops the group without emitting an event. By that time, the group may have reached
    // generation 1, if group.initial.rebalance.delay.ms is short.
    // Source: GroupMetadataManager.classicGroupJoinToClassicGroup,
    // CoordinatorRuntime.failCurrentBatch.
    const bool may_be_unwritten =
        group.generation == 0 || (group.generation == 1 && group.state == "CompletingRebalance");
    if (group.is_classic() && may_be_unwritten && event.from == "Empty" && event.generation <= 0) {
        group.generation = 0;
        group.state = "Empty";
        // The new group contains only the member that has just joined.
        sim::EventId latest(0);
        for (const auto& [id, member] : group.members)
            latest = std::max(latest, member.assigned_at);
        std::erase_if(group.members,
                      [&](const auto& each) { return each.second.assigned_at < latest; });
    }
    // Do not compare with the previous state if the group is new, was loaded, or changed its
    // protocol. The generation count restarts in these cases.
    if (!event.from.empty() && group.protocol == event.protocol) check_step(event, group);
    group.protocol = event.protocol;
    group.state = event.to;
    group.generation = event.generation;
    group.changed_at = violations_.event();
    if (event.to == "Stable") check_stable(group);
    if (event.to == "Dead") group = Group{.id = group.id};
}

void GroupChecker::check_step(const GroupStateChanged& event, const Group& group) {
    const bool is_legal = !group.is_classic() || event.to == "Dead" || event.from == event.to ||
                          sim::contains(kClassicSteps, Step{event.from, event.to});
    if (event.from != group.state || !is_legal) {
        violate(Invariant::kValidGroupStates, group,
                fmt::format("a legal state after {}", group.state),
                fmt::format("{} -> {}", event.from, event.to), group.changed_at);
    }
    if (event.to == "Dead") return;  // A deleted group has no generation to check.
    const bool is_new = event.to == "CompletingRebalance" && group.is_classic();
    const std::int32_t least = group.generation + (is_new ? 1 : 0);
    if (event.generation < least) {
        violate(Invariant::kValidGroupStates, group, fmt::format("generation {} or later", least),
                fmt::format("generation {}", event.generation), group.changed_at);
    }
}

/// Checks that all members of a stable group have the group's epoch. This rule applies only to the
/// new protocol (KIP-848).
void GroupChecker::check_stable(const Group& group) {
    if (group.is_classic()) return;
    for (const auto& [id, member] : group.members) {
        if (member.epoch == group.generation || member.epoch < 0) continue;
        violate(Invariant::kMemberEpochsIncrease, group,
                fmt::format("{} in epoch {}", id, group.generation),
                fmt::format("it is in epoch {}", member.epoch), member.assigned_at);
    }
}

// --- Members.

void GroupChecker::on(const GroupMemberAdded& event, Group& group) {
    std::vector<std::string>& ids = group.replaced[std::string(event.instance)];
    if (!group.just_replaced.empty()) ids.push_back(std::exchange(group.just_replaced, {}));
    const auto removed = group.removed.find(event.member);
    if (removed != group.removed.end()) {
        // The id of a removed member can return in two cases. With the new protocol, consumers
        // choose their own ids and keep them. In a classic group, a static member gets a new id
        // when it rejoins. If the record with the new id is not committed, the member gets its old
        // id back.
        const bool is_reverted = ids.size() >= 2 && ids[ids.size() - 2] == event.member;
        if (group.is_classic() && !is_reverted) {
            violate(Invariant::kUniqueMemberIds, group, "a new id for a member that joins again",
                    fmt::format("{}, which was removed", event.member), removed->second);
        }
        group.removed.erase(removed);
    }
    // A coordinator silently drops a new group if it cannot write the group's first record. The
    // checker may still list members of such a dropped group. So forget any listed member that has
    // the same instance id as the new member.
    if (group.is_classic() && event.generation == 0 && !event.instance.empty()) {
        std::erase_if(group.members,
                      [&](const auto& each) { return each.second.instance == event.instance; });
    }
    for (const auto& [id, member] : group.members) {
        if (event.instance.empty() || member.instance != event.instance || id == event.member)
            continue;
        violate(Invariant::kUniqueMemberIds, group,
                fmt::format("one member with the instance id {}", event.instance),
                fmt::format("{} and {}", id, event.member), member.assigned_at);
    }
    group.members[std::string(event.member)] = {.instance = std::string(event.instance),
                                                .assigned_at = violations_.event()};
}

void GroupChecker::on(const GroupMemberRemoved& event, Group& group) {
    // Remember the id of a replaced static member until the next GroupMemberAdded event supplies
    // its instance id. The checker does not know the instance id yet if the member was loaded from
    // the log.
    if (event.reason == MemberRemoval::kReplaced) group.just_replaced = event.member;
    group.members.erase(std::string(event.member));
    group.removed.insert_or_assign(std::string(event.member), violations_.event());
}

void GroupChecker::on(const MemberAssigned& event, Group& group) {
    Member& member = group.members[std::string(event.member)];
    const bool leaves = !member.instance.empty() && event.generation == kEpochOfAbsentStaticMember;
    if (!group.is_classic() && event.generation < member.epoch && !leaves) {
        violate(Invariant::kMemberEpochsIncrease, group,
                fmt::format("{} in epoch {} or later", event.member, member.epoch),
                fmt::format("epoch {}", event.generation), member.assigned_at);
    }
    member.epoch = event.generation;
    member.partitions = names_in(event.partitions);
    member.assigned_at = violations_.event();
    check_owners(group, std::string(event.member), member);
}

/// Checks that no other member has any of this member's partitions. In a classic group, only
/// assignments from the same generation are compared. With the new protocol, the current
/// assignments of all members are compared.
void GroupChecker::check_owners(const Group& group, const std::string& id, const Member& member) {
    for (const auto& [other_id, other] : group.members) {
        if (other_id == id || (group.is_classic() && other.epoch != member.epoch)) continue;
        for (const std::string& partition : member.partitions) {
            if (!other.partitions.contains(partition)) continue;
            const bool may_be_old =
                other.epoch < member.epoch &&
                recreated_.unnoticed_by(group.id).contains(std::string(topic_of(partition)));
            if (may_be_old) continue;
            violate(Invariant::kOneMemberPerPartition, group,
                    fmt::format("one member that has {}", partition),
                    fmt::format("{} and {}", other_id, id), other.assigned_at);
        }
    }
}

// --- Offsets.

void GroupChecker::on(const OffsetCommitted& event, Group& group) {
    if (event.generation < 0 || group.protocol.empty()) return;
    if (const auto* removed = sim::lookup(group.removed, event.member)) {
        violate(Invariant::kOnlyCurrentMembersCommit, group,
                fmt::format("a refusal: {} is no member", event.member),
                fmt::format("{}@{} was committed", event.partition, event.offset), *removed);
        return;
    }
    check_epoch(event, group);
}

/// Checks an offset in a transaction like any other commit (KIP-447).
void GroupChecker::on(const OffsetPending& event, Group& group) {
    on(OffsetCommitted{event.group, event.partition, event.offset, event.member, event.generation,
                       event.coordinator_epoch, event.written_at},
       group);
}

void GroupChecker::check_epoch(const OffsetCommitted& event, const Group& group) {
    const Member* member = sim::lookup(group.members, event.member);
    const std::int32_t current = group.is_classic() ? group.generation
                                 : member           ? member->epoch
                                                    : event.generation;
    if (event.generation == current) return;
    // With the new group protocol, a member may commit with an older member epoch if it still owns
    // the partition.
    const bool still_has = !group.is_classic() && event.generation < current && member &&
                           member->partitions.contains(event.partition);
    if (still_has) return;
    violate(Invariant::kOnlyCurrentMembersCommit, group,
            fmt::format("a refusal: generation {} is over", event.generation),
            fmt::format("{} committed {}@{} in generation {}", event.member, event.partition,
                        event.offset, current),
            group.changed_at);
}

void GroupChecker::on(const CommittedOffsetRemoved& event, Group& group) {
    if (event.reason != OffsetRemoval::kExpired) return;
    for (const auto& [id, member] : group.members) {
        if (!member.partitions.contains(event.partition)) continue;
        violate(Invariant::kUsedOffsetsNeverExpire, group,
                fmt::format("the offset of {} to stay: {} reads it", event.partition, id),
                "it expired", member.assigned_at);
    }
}

}  // namespace assize::checkers
