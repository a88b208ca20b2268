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
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The epoch of a static member of the new protocol that left and may return (KIP-848).
inline constexpr std::int32_t kEpochOfAbsentStaticMember = -2;

/// Checks the states, members, assignments and commits of consumer groups, as their coordinators
/// report them.
///
/// A group has one entry for each broker that coordinates it, since a replaced coordinator may not
/// have noticed it yet. After loading, a coordinator reports all its groups.
class GroupChecker {
public:
    using Events = EventOfAll<
        OffsetsTopic::Events,
        EventOf<model::CoordinatorLoaded, model::OffsetCommitted, model::GroupStateChanged,
                model::MemberAssigned, model::GroupMemberAdded, model::GroupMemberRemoved,
                model::CommittedOffsetRemoved, model::TopicCreated>>;

    explicit GroupChecker(Violations& violations) : violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Member {
        std::string instance = {};
        std::int32_t epoch = -1;  // Of its last assignment, or -1.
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
        std::map<std::string, sim::EventId, std::less<>> removed = {};  // Members, and when.
        /// The ids that static members had before their current ones, by instance id.
        std::map<std::string, std::vector<std::string>, std::less<>> replaced = {};
        std::string just_replaced = {};  // A member whose successor is not added yet.

        bool is_classic() const { return protocol != "consumer"; }
    };

    void on(const model::GroupStateChanged& fact, Group& group);
    void on(const model::GroupMemberAdded& fact, Group& group);
    void on(const model::GroupMemberRemoved& fact, Group& group);
    void on(const model::MemberAssigned& fact, Group& group);
    void on(const model::OffsetCommitted& fact, Group& group);
    void on(const model::CommittedOffsetRemoved& fact, Group& group);

    void forget_groups(sim::ProcessId coordinator, std::string_view partition);
    void forget_assignments(std::string_view topic);
    void check_step(const model::GroupStateChanged& fact, const Group& group);
    void check_stable(const Group& group);
    void check_owners(const Group& group, const std::string& id, const Member& member);
    void check_epoch(const model::OffsetCommitted& fact, const Group& group);
    void violate(Invariant invariant, const Group& group, std::string expected,
                 std::string observed, sim::EventId witness);

    Violations& violations_;
    OffsetsTopic topic_;
    std::map<std::pair<sim::ProcessId, std::string>, Group> groups_;  // By coordinator and id.
};

}  // namespace assize::checkers
