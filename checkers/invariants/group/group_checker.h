#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "checkers/invariants/violation.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The epoch of a static member that has left its group and may return. Only the new group protocol
/// (KIP-848) uses this value.
inline constexpr std::int32_t kEpochOfAbsentStaticMember = -2;

/// The topics that were deleted and created again, and the groups that have not reacted to that
/// yet. The coordinator of such a group may have old metadata. With the new protocol, it then still
/// assigns the partitions of the earlier topic, which have the same names as the new ones.
class RecreatedTopics {
public:
    void on(const model::TopicCreated& event);
    /// Returns the topics to which the group reacts with this change.
    std::set<std::string> on(const model::GroupStateChanged& event);
    const std::set<std::string>& unnoticed_by(std::string_view group) {
        return unnoticed_[std::string(group)];
    }

private:
    std::set<std::string> created_;
    std::map<std::string, std::set<std::string>> unnoticed_;  // Keyed by group.
};

/// Checks the states, members, assignments and commits of consumer groups, as their coordinators
/// report them.
///
/// The checker keeps a separate entry for each broker that coordinates a group, because an old
/// coordinator may not know yet that it was replaced. A coordinator reports all its groups after it
/// has loaded them.
class GroupChecker {
public:
    using Events = EventOfAll<
        OffsetsTopic::Events,
        EventOf<model::CoordinatorLoaded, model::OffsetCommitted, model::GroupStateChanged,
                model::MemberAssigned, model::GroupMemberAdded, model::GroupMemberRemoved,
                model::CommittedOffsetRemoved, model::TopicCreated, model::OffsetPending>>;

    explicit GroupChecker(Violations& violations) : violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Member {
        std::string instance = {};
        std::int32_t epoch = -1;  // The epoch of the member's last assignment, or -1.
        std::set<std::string, std::less<>> partitions = {};
        sim::EventId assigned_at{0};
    };
    struct Group {
        std::string id;
        std::string protocol = {};
        std::string state = {};
        std::int32_t generation = 0;
        sim::EventId changed_at{0};
        std::map<std::string, Member, std::less<>> members = {};
        /// The event that removed each former member, by member id.
        std::map<std::string, sim::EventId, std::less<>> removed = {};
        /// The former member ids of each static member, by instance id.
        std::map<std::string, std::vector<std::string>, std::less<>> replaced = {};
        /// The id of a replaced member whose successor has not been added yet.
        std::string just_replaced = {};

        bool is_classic() const { return protocol != "consumer"; }
    };

    void on(const model::GroupStateChanged& event, Group& group);
    void on(const model::GroupMemberAdded& event, Group& group);
    void on(const model::GroupMemberRemoved& event, Group& group);
    void on(const model::MemberAssigned& event, Group& group);
    void on(const model::OffsetCommitted& event, Group& group);
    void on(const model::OffsetPending& event, Group& group);
    void on(const model::CommittedOffsetRemoved& event, Group& group);

    void forget_groups(sim::ProcessId coordinator, std::string_view partition);
    void forget_assignments(std::string_view topic, Group& group);
    void check_step(const model::GroupStateChanged& event, const Group& group);
    void check_stable(const Group& group);
    void check_owners(const Group& group, const std::string& id, const Member& member);
    void check_epoch(const model::OffsetCommitted& event, const Group& group);
    void violate(Invariant invariant, const Group& group, std::string expected,
                 std::string observed, sim::EventId witness);

    Violations& violations_;
    OffsetsTopic topic_;
    RecreatedTopics recreated_;
    /// Keyed by coordinator and group id.
    std::map<std::pair<sim::ProcessId, std::string>, Group> groups_;
};

}  // namespace assize::checkers
