#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/config/broker_config.h"
#include "model/coordinator/outcome.h"
#include "model/coordinator/timers.h"
#include "model/group/classic/classic_group.h"
#include "model/group/effects.h"
#include "model/group/group_trace.h"
#include "model/group/request_origin.h"
#include "model/wire/messages/group_metadata_key.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/sync_group.h"
#include "sim/random.h"

namespace assize::model::group {

/// The groups of the classic protocol in one partition of __consumer_offsets: handles the requests
/// of their members, and timeouts. Pure: it neither waits nor reads a clock.
///
/// Each call can have effects. The caller takes them before the next call, sends the replies,
/// writes the records, and calls on_written() with the result if there is a continuation.
/// Source: Kafka, GroupMetadataManager (classicGroup*); docs/internals/rules.md#classic-groups.
/// Departs: Kafka never answers a SyncGroup of a member that leaves, nor a waiting JoinGroup or
/// SyncGroup if the member sends another one. Here they get kUnknownMemberId and
/// kRebalanceInProgress.
class ClassicGroups {
public:
    using Groups = std::map<std::string, ClassicGroup>;

    /// Requires: `config` outlives this object.
    ClassicGroups(const config::BrokerConfig& config, sim::Random member_ids,
                  std::shared_ptr<const GroupTrace> trace = std::make_shared<GroupTrace>())
        : config_(config), member_ids_(member_ids), trace_(std::move(trace)) {}

    const Groups& groups() const { return groups_; }
    /// Returns null if there is no such group.
    const ClassicGroup* find(const std::string& group) const;

    // --- Requests.

    /// The response is a reply to `waiter`, now or later.
    void join(const wire::JoinGroupRequest& request, const RequestOrigin& origin, WaiterId waiter,
              coordinator::Now now);
    /// Like join().
    void sync(const wire::SyncGroupRequest& request, WaiterId waiter, coordinator::Now now);
    wire::HeartbeatResponse heartbeat(const wire::HeartbeatRequest& request, coordinator::Now now);
    wire::LeaveGroupResponse leave(const wire::LeaveGroupRequest& request, coordinator::Now now);
    /// Called when a member commits offsets, which extends its session like a heartbeat.
    void on_commit(const std::string& group, const std::string& member, coordinator::Now now);

    // --- Time.

    /// Returns never() if no deadline is pending.
    sim::MonotonicInstant next_deadline() const { return timers_.next(); }
    /// Handles one expired deadline. Returns false if there was none.
    bool expire_next(coordinator::Now now);

    // --- Effects.

    Effects take_effects() { return std::exchange(effects_, {}); }
    void on_written(const Continuation& continuation, WriteResult result, coordinator::Now now);

    // --- The log.

    /// Applies a record: the last stored state of a group, or none for a tombstone. Waiting members
    /// have to rejoin.
    void replay(const wire::GroupMetadataKey& key,
                const std::optional<wire::GroupMetadataValue>& value);
    /// Creates a group for offsets committed without members, if it does not exist.
    void create_simple(const std::string& group) { groups_.try_emplace(group, group); }
    /// Removes a group that create_simple() created: it has no record of its own.
    void erase_simple(const std::string& group);
    enum class Assignment : std::uint8_t { kCurrent, kStale };
    /// Starts the sessions of a group that replay() has just converted from the new protocol. Also
    /// starts a rebalance if the group's assignment is stale.
    void start_downgraded(const std::string& group, Assignment assignment, coordinator::Now now);
    /// Answers the waiting requests of a group with kRebalanceInProgress. Requires: it exists.
    void interrupt(const std::string& group, coordinator::Now now);
    /// Starts the session timeouts of all members.
    void on_loaded(coordinator::Now now);
    /// Answers all waiting requests with kNotCoordinator. Requires: not used afterwards.
    void on_unloaded();

private:
    enum class TimerKind : std::uint8_t { kSession, kJoin, kSync };
    struct TimerKey {
        TimerKind kind;
        std::string group;
        std::string member = {};  // Only for sessions.

        auto operator<=>(const TimerKey&) const = default;
    };
    /// The time for which the first rebalance waits for more members.
    struct InitialRebalance {
        sim::Duration delay;
        sim::Duration remaining;
    };
    struct Join {
        const wire::JoinGroupRequest& request;
        const RequestOrigin& origin;
        WaiterId waiter;
        coordinator::Now now;
    };

    // join_group.cpp
    bool accepts(const ClassicGroup& group, const std::string& member) const;
    void join_as_new_member(const Join& join, ClassicGroup& group);
    void join_as_member(const Join& join, ClassicGroup& group);
    void add_member(const Join& join, ClassicGroup& group, std::string id);
    void update_member(const Join& join, ClassicGroup& group, ClassicMember& member);
    /// Stores the protocols and timeouts of the request that the member waits for.
    static void settle_member(const Join& join, ClassicGroup& group, ClassicMember& member);
    void replace_static_member(const Join& join, ClassicGroup& group, const std::string& old_id);
    ClassicMember& replace_member(ClassicGroup& group, const std::string& old_id,
                                  const std::string& new_id);
    void on_static_member_stored(const continuation::StaticMemberReplaced& stored,
                                 WriteResult result, coordinator::Now now);
    std::string draw_member_id(std::string_view prefix);
    void reject(const Join& join, wire::ErrorCode error, std::string member = {});

    // rebalance.cpp
    // `reason` of the rebalance, in words.
    void rebalance_or_complete(ClassicGroup& group, std::string_view reason, coordinator::Now now);
    void prepare_rebalance(ClassicGroup& group, std::string_view reason, coordinator::Now now);
    void extend_or_complete_initial(ClassicGroup& group, coordinator::Now now);
    void complete_join_if_ready(ClassicGroup& group, coordinator::Now now);
    void complete_join(ClassicGroup& group, coordinator::Now now);
    void respond_to_joined(ClassicGroup& group, coordinator::Now now);

    // sync_group.cpp
    void complete_sync(ClassicGroup& group, const std::string& member);
    void store_assignment(const wire::SyncGroupRequest& request, ClassicGroup& group);
    void on_assignment_stored(const continuation::AssignmentStored& stored, WriteResult result,
                              coordinator::Now now);
    void propagate_assignment(ClassicGroup& group, wire::ErrorCode error, coordinator::Now now);
    void expire_sync(ClassicGroup& group, coordinator::Now now);

    // Heartbeats, leaving members and expired sessions.
    void renew_session(const ClassicGroup& group, const ClassicMember& member,
                       coordinator::Now now);
    void expire_session(ClassicGroup& group, const std::string& member, coordinator::Now now);
    wire::ErrorCode remove_leaving(ClassicGroup& group,
                                   const wire::LeaveGroupRequest::Member& leaving);
    /// Answers the member's waiting requests. Also removes assigned ids that were not used.
    void remove_member(ClassicGroup& group, const std::string& member, MemberRemoval reason);

    // Events.
    void emit_state(const ClassicGroup& group, std::string_view reason) const {
        emit_state(group, reason, group.previous_state());
    }
    void emit_state(const ClassicGroup& group, std::string_view reason,
                    std::optional<ClassicState> from) const;
    void emit_assignment(const ClassicGroup& group) const;
    void emit_assignment(const ClassicGroup& group, const ClassicMember& member) const;

    ClassicGroup* find_mutable(const std::string& group);
    void schedule(TimerKey key, sim::Duration after, coordinator::Now now) {
        timers_.schedule(key, now.monotonic + after);
    }
    void write_group(const ClassicGroup& group,
                     const std::map<std::string, wire::Bytes>& assignment, Continuation then);
    void write_new_group(const ClassicGroup& group, WaiterId waiter);
    /// Answers all waiting members.
    void respond_to_all(ClassicGroup& group, wire::ErrorCode error);
    void respond_to_join(ClassicMember& member, wire::JoinGroupResponse response);
    void respond_to_sync(ClassicMember& member, wire::SyncGroupResponse response);

    const config::BrokerConfig& config_;
    sim::Random member_ids_;
    std::shared_ptr<const GroupTrace> trace_;
    Groups groups_;
    std::map<std::string, InitialRebalance> initial_rebalances_;  // By group.
    coordinator::Timers<TimerKey> timers_;
    Effects effects_;
};

/// Returns the JoinGroup response with the current generation.
wire::JoinGroupResponse joined_response(const ClassicGroup& group, const std::string& member);
wire::JoinGroupResponse join_error(wire::ErrorCode error, std::string member);
wire::SyncGroupResponse sync_error(wire::ErrorCode error);
using coordinator::error_of_append;

}  // namespace assize::model::group
