#pragma once

#include <compare>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/config/values.h"
#include "model/coordinator/outcome.h"
#include "model/coordinator/record.h"
#include "model/coordinator/timers.h"
#include "model/events/group.h"
#include "model/group/modern/consumer_group.h"
#include "model/group/modern/group_changes.h"
#include "model/group/modern/subscription.h"
#include "model/metadata/image.h"
#include "model/metadata/shared.h"
#include "model/planted_bug.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/group_metadata_value.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/sync_group.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::model::group {

/// The settings of groups of the new protocol: group.consumer.*.
struct ConsumerGroupSettings {
    sim::Duration session_timeout = sim::Duration::seconds(45);
    sim::Duration heartbeat_interval = sim::Duration::seconds(5);
    sim::Duration assignment_interval = sim::Duration::seconds(1);
    sim::Duration regex_refresh_interval = sim::Duration::seconds(600);
    std::int32_t max_size = std::numeric_limits<std::int32_t>::max();
    // group.consumer.migration.policy: whether a group with members can change its protocol.
    bool may_upgrade = true;
    bool may_downgrade = true;
    std::optional<PlantedBug> bug = std::nullopt;
};

/// The groups of the new protocol (KIP-848) in one partition of __consumer_offsets: handles the
/// requests of their members, and timeouts. Pure: it neither waits nor reads a clock.
///
/// The state of the groups equals their replayed records: a request returns records, and changes
/// nothing until they are passed to replay(). Only timers change at once; a timer that expires
/// without work does nothing.
///
/// Such a group can also have members of the classic protocol. When the last member of the new
/// protocol leaves, the records convert it to a classic group without a leader: the owner of the
/// classic groups must start a rebalance. The group is converted too when a static member of the
/// classic protocol replaces that last member.
///
/// Source: Kafka 4.4, GroupMetadataManager (consumerGroup*). Departs: assignments are computed in
/// the request that needs them, as with group.consumer.assignor.offload.enable=false.
class ConsumerGroups {
public:
    using Groups = std::map<std::string, metadata::Shared<ConsumerGroup>>;
    template <class Response = std::monostate>
    using Outcome = coordinator::Outcome<Response>;

    ConsumerGroups(const ConsumerGroupSettings& settings, sim::Random member_ids)
        : settings_(settings), member_ids_(member_ids) {}

    /// Replaces the settings. Running timers keep their deadlines.
    void configure(const ConsumerGroupSettings& settings) { settings_ = settings; }

    const Groups& groups() const { return groups_; }
    const metadata::TopicsImage& topics() const { return topics_; }
    /// Returns null if there is no such group.
    const ConsumerGroup* find(const std::string& group) const;

    // --- Requests.

    /// Codes: kInvalidRequest, kUnsupportedAssignor, kInvalidRegularExpression, kGroupIdNotFound,
    /// kGroupMaxSizeReached, kUnknownMemberId, kFencedMemberEpoch, kUnreleasedInstanceId,
    /// kFencedInstanceId.
    /// `classic`: the classic group with members that has this id, if there is one. A member that
    /// joins converts it to the new protocol.
    Outcome<wire::ConsumerGroupHeartbeatResponse> heartbeat(
        const wire::ConsumerGroupHeartbeatRequest& request, const RequestOrigin& origin,
        coordinator::Now now, const wire::GroupMetadataValue* classic = nullptr);
    /// Returns true if the settings allow an attempt to convert this classic group.
    bool may_upgrade(const wire::GroupMetadataValue& classic) const;
    wire::ConsumerGroupDescribeResponse::Group describe(const std::string& group) const;
    /// Returns the tombstones of a group that is deleted or converted to the classic protocol.
    /// Requires: there is such a group.
    std::vector<coordinator::CoordinatorRecord> erase(const std::string& group) const;

    // --- Members of the classic protocol: classic_members.cpp. Requires: there is such a group.
    // All requests are answered at once.

    /// Codes: kGroupMaxSizeReached, kInconsistentGroupProtocol, kMemberIdRequired,
    /// kUnknownMemberId, kFencedInstanceId.
    Outcome<wire::JoinGroupResponse> join(const wire::JoinGroupRequest& request,
                                          const RequestOrigin& origin, coordinator::Now now);
    /// Codes: kUnknownMemberId, kFencedInstanceId, kIllegalGeneration, kInconsistentGroupProtocol,
    /// kRebalanceInProgress.
    wire::SyncGroupResponse sync(const wire::SyncGroupRequest& request, coordinator::Now now);
    /// Codes: kUnknownMemberId, kFencedInstanceId, kIllegalGeneration, kRebalanceInProgress.
    wire::HeartbeatResponse heartbeat(const wire::HeartbeatRequest& request, coordinator::Now now);
    /// Requires: `members` lists the leaving members, also in versions before 3.
    Outcome<wire::LeaveGroupResponse> leave(const wire::LeaveGroupRequest& request,
                                            coordinator::Now now) const;

    // --- Offsets. Requires: there is such a group, and topics have names.

    /// Checks whether a member can commit these offsets. With an epoch older than its own it can,
    /// if it has owned all of the partitions since then (KIP-1251).
    /// Codes: kUnknownMemberId, kStaleMemberEpoch, kUnsupportedVersion; kIllegalGeneration for a
    /// member of the classic protocol.
    wire::ErrorCode check_commit(const wire::OffsetCommitRequest& request,
                                 std::int16_t version) const;
    /// Codes: kUnknownMemberId, kStaleMemberEpoch.
    wire::ErrorCode check_fetch(const wire::OffsetFetchRequest::Group& request) const;

    // --- Time.

    /// Returns never() if no deadline is pending.
    sim::MonotonicInstant next_deadline() const { return timers_.next(); }
    /// A group with an expired deadline, and the reason if a member is removed.
    struct Expiry {
        std::string group;
        MemberRemoval reason;
    };
    /// Handles one expired deadline. Retries later if the records cannot be written.
    Outcome<Expiry> expire_next(coordinator::Now now);

    // --- The cluster and the log.

    /// Updates the topics. Groups react at the next heartbeat of a member.
    void on_metadata(const metadata::MetadataImage& image);
    /// Applies a record. Returns false if it is not of a group of the new protocol.
    bool replay(const coordinator::CoordinatorRecord& record);
    /// Starts the timers of all members.
    void on_loaded(coordinator::Now now);

private:
    enum class TimerKind : std::uint8_t { kSession, kRebalance, kJoin, kSync, kExpressions };
    struct TimerKey {
        TimerKind kind;
        std::string group;
        std::string member = {};  // Not of kExpressions.

        auto operator<=>(const TimerKey&) const = default;
    };
    using HeartbeatRequest = wire::ConsumerGroupHeartbeatRequest;
    using HeartbeatResponse = wire::ConsumerGroupHeartbeatResponse;
    using ClassicGroupValue = wire::GroupMetadataValue;
    /// The last check of a group's topics.
    struct TopicsSeen {
        std::uint64_t version;  // Of topics_.
        std::int32_t epoch;     // Minimum epoch of the group since then.
    };

    // heartbeat.cpp
    Outcome<HeartbeatResponse> leave_group(GroupDraft& draft, const HeartbeatRequest& request,
                                           coordinator::Now now) const;
    /// Updates the group after members were erased; converts it to the classic protocol if needed.
    void on_member_left(GroupDraft& draft, coordinator::Now now) const;
    /// Called for each heartbeat: does pending work of the group, and updates the member's
    /// assignment.
    void advance_member(GroupDraft& draft, const std::string& member, SubscriptionChange change,
                        const std::optional<TopicPartitions>& owned, coordinator::Now now);
    /// Starts a new epoch if the subscribed topics changed, or their metadata did.
    void follow_topics(GroupDraft& draft, SubscriptionChange change);
    bool is_assignment_due(const ConsumerGroup& group, coordinator::Now now) const;
    void reconcile_member(GroupDraft& draft, const std::string& id, SubscriptionChange change,
                          const std::optional<TopicPartitions>& owned, coordinator::Now now);
    HeartbeatResponse respond(const MemberAssignment& assignment, const HeartbeatRequest& request,
                              const PartitionEpochs& assigned_before) const;

    // Regular expressions are resolved after the response to the request.
    void maybe_resolve_expressions(const ConsumerGroup& group, const std::string& member,
                                   const RequestOrigin& origin, coordinator::Now now);
    void resolve_expressions(GroupDraft& draft, coordinator::Now now) const;

    template <class Key, class Value>
    bool replay_as(const coordinator::CoordinatorRecord& record);
    std::string draw_member_id();
    wire::ErrorCode admit_classic(GroupDraft& draft, const wire::JoinGroupRequest& request,
                                  const std::string& member) const;

    /// Returns true if a member has to be removed when that timer expires.
    bool removes_member(const ConsumerGroup& group, const TimerKey& expired) const;
    /// Returns a setting of the group, or `otherwise` if not set. Source: GroupConfigManager.
    sim::Duration setting(const std::string& group, std::string_view key,
                          sim::Duration otherwise) const;

    void start_session(const std::string& group, const std::string& member,
                       const ConsumerMember& state, coordinator::Now now);
    void start_sessions(const ConsumerGroup& group, coordinator::Now now);
    /// Starts a timeout with the length of the member's rebalance timeout.
    void start_rebalance(TimerKind kind, const std::string& group, const std::string& member,
                         const ConsumerMember& state, coordinator::Now now);
    /// Starts the timeout of a member that must revoke partitions, and cancels that of any other.
    void time_revocation(const std::string& group, const std::string& member,
                         const ConsumerMember& state, coordinator::Now now);

    ConsumerGroupSettings settings_;
    sim::Random member_ids_;
    Groups groups_;
    coordinator::Timers<TimerKey> timers_;

    metadata::Shared<std::map<metadata::ConfigResource, config::Settings>> group_settings_;
    metadata::TopicsImage topics_;
    std::uint64_t topics_version_ = 0;               // Number of changes of topics_.
    std::int64_t metadata_offset_ = 0;               // End of the known metadata.
    std::int64_t newest_topic_offset_ = 0;           // The same, when a topic was last created.
    std::map<std::string, TopicsSeen> topics_seen_;  // By group.

    /// The topics that the member who started a resolution could describe, sorted, and the end of
    /// the metadata at that time.
    struct DescribableTopics {
        std::vector<std::string> names;
        std::int64_t metadata_offset;
    };
    std::map<std::string, DescribableTopics> describable_;  // By group; only with an authorizer.
};

}  // namespace assize::model::group
