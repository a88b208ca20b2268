#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/coordinator/outcome.h"
#include "model/group/effects.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/group_metadata_value.h"
#include "model/wire/messages/join_group.h"
#include "sim/time.h"

namespace assize::model::group {

/// An assignment protocol that a member supports, with its subscription in that protocol.
using Protocol = wire::JoinGroupRequest::Protocol;

/// A member of a classic group.
/// Source: Kafka, ClassicGroupMember.
struct ClassicMember {
    std::string id;
    std::optional<std::string> instance_id;  // For a static member (KIP-345).
    std::string client_id;
    std::string client_host;
    sim::Duration rebalance_timeout;
    sim::Duration session_timeout;
    std::vector<Protocol> protocols;  // The preferred one first.
    wire::Bytes assignment = {};
    std::optional<WaiterId> awaiting_join = std::nullopt;
    std::optional<WaiterId> awaiting_sync = std::nullopt;
    bool is_new = false;  // Not yet in a generation: sends no heartbeats.

    /// Returns an empty subscription if the member does not support the protocol.
    wire::Bytes metadata(std::string_view protocol) const;
    /// Returns the first of its protocols that is a candidate.
    /// Requires: there is one.
    const std::string& vote(const std::set<std::string>& candidates) const;
    /// Returns true while the member waits for a response: it cannot send heartbeats then.
    bool may_be_silent() const { return !is_new && (awaiting_join || awaiting_sync); }
};

enum class ClassicState : std::uint8_t {
    kEmpty,                // No members; possibly committed offsets.
    kPreparingRebalance,   // Waits for members to join.
    kCompletingRebalance,  // Waits for the assignment of the leader.
    kStable,
    kDead,  // Deleted, or converted to the new protocol.
};
/// Returns the name in Kafka's responses, such as "PreparingRebalance".
std::string_view to_string(ClassicState state);

/// The protocol type of consumers, whose subscriptions the coordinator can decode.
inline constexpr std::string_view kConsumerProtocolType = "consumer";

/// A group of the classic protocol: its members and the state of its rebalance.
///
/// Invariants: kEmpty if and only if there are no members, except before the first rebalance;
/// the members have at least one protocol in common; the leader is a member.
/// Source: Kafka, ClassicGroup; docs/internals/rules.md#classic-groups.
class ClassicGroup {
public:
    using Members = std::map<std::string, ClassicMember>;

    explicit ClassicGroup(std::string id) : id_(std::move(id)) {}
    /// Creates the group from its last record.
    ClassicGroup(std::string id, const wire::GroupMetadataValue& value);

    const std::string& id() const { return id_; }
    ClassicState state() const { return state_; }
    /// Returns the state before the current rebalance.
    ClassicState previous_state() const { return previous_state_; }
    std::int32_t generation() const { return generation_; }
    const std::optional<std::string>& protocol_type() const { return protocol_type_; }
    const std::optional<std::string>& protocol_name() const { return protocol_name_; }
    const std::optional<std::string>& leader() const { return leader_; }
    /// Returns the time of the last state change, in milliseconds since 1970. None in old records.
    std::optional<std::int64_t> state_since_ms() const { return state_since_ms_; }
    bool is_consumer_group() const { return protocol_type_ == kConsumerProtocolType; }

    // --- Members.

    const Members& members() const { return members_; }
    /// Returns null if there is no such member.
    ClassicMember* find(const std::string& member);
    const ClassicMember* find(const std::string& member) const;
    bool is_leader(std::string_view member) const { return leader_ == member; }
    /// Returns the member id of a static member, or null if the instance is unknown.
    const std::string* member_of(const std::string& instance) const;
    /// Codes: kUnknownMemberId; kFencedInstanceId if another member has the instance id.
    wire::ErrorCode check_member(const std::string& member,
                                 const std::optional<std::string>& instance) const;

    /// Requires: supports() its protocols; neither the member nor its instance is in the group.
    ClassicMember& add(ClassicMember member, std::string_view protocol_type);
    /// Also removes assigned ids that were not used. If the leader is removed, another member
    /// leads.
    void remove(const std::string& member);
    /// Replaces the id of a static member. Requires: the old id is a member.
    ClassicMember& replace(const std::string& old_id, const std::string& new_id);
    void set_protocols(ClassicMember& member, std::vector<Protocol> protocols);
    /// Returns true if a member with these protocols is compatible with the group.
    bool supports(std::string_view protocol_type, const std::vector<Protocol>& protocols) const;

    // --- Assigned member ids with which no member has joined yet.

    void add_pending(std::string member) { pending_join_.insert(std::move(member)); }
    bool is_pending(const std::string& member) const { return pending_join_.contains(member); }

    // --- The rebalance.

    void transition_to(ClassicState state, std::int64_t now_ms);
    bool can_rebalance() const { return state_ != ClassicState::kPreparingRebalance; }
    std::size_t awaiting_join() const;
    /// Returns true if every member has joined, and every assigned member id was used.
    bool all_joined() const;
    /// Elects a member that has joined as leader. Returns false if there is none.
    bool elect_joined_leader();
    /// Starts the next generation, with the protocol that gets most votes, or none if the group is
    /// empty.
    void begin_generation(std::int64_t now_ms);
    /// Returns the name of the protocol that most members prefer. Requires: there are members.
    std::string select_protocol() const;
    /// Returns the longest rebalance timeout of all members.
    sim::Duration rebalance_timeout() const;

    /// Returns the members whose SyncGroup request is missing.
    std::set<std::string>& pending_sync() { return pending_sync_; }
    /// Set when a member joins during the first rebalance, which then waits longer.
    bool member_joined_lately = false;

    // --- Queries.

    /// Returns the subscribed topics of all members, or none if the coordinator cannot decode them.
    const std::optional<std::set<std::string>>& subscribed_topics() const { return topics_; }
    bool is_subscribed_to(const std::string& topic) const {
        return topics_ ? topics_->contains(topic) : is_consumer_group();
    }
    /// Returns the record of the group, with that assignment.
    wire::GroupMetadataValue to_value(const std::map<std::string, wire::Bytes>& assignment) const;
    /// Returns the assignment of each member.
    std::map<std::string, wire::Bytes> assignment() const;

private:
    void count_protocols(const ClassicMember& member, int change);
    std::set<std::string> candidate_protocols() const;
    std::optional<std::set<std::string>> compute_subscribed_topics() const;

    const std::string id_;
    ClassicState state_ = ClassicState::kEmpty;
    ClassicState previous_state_ = ClassicState::kEmpty;
    std::optional<std::int64_t> state_since_ms_;
    std::int32_t generation_ = 0;
    std::optional<std::string> protocol_type_;
    std::optional<std::string> protocol_name_;
    std::optional<std::string> leader_;
    Members members_;
    std::map<std::string, std::string> static_members_;  // Member ids by instance id.
    std::map<std::string, int> protocol_counts_;         // Number of members with a protocol.
    std::set<std::string> pending_join_;
    std::set<std::string> pending_sync_;
    std::optional<std::set<std::string>> topics_;
};

}  // namespace assize::model::group
