#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/config/broker_config.h"
#include "model/coordinator/outcome.h"
#include "model/events/delay.h"
#include "model/group/classic/classic_groups.h"
#include "model/group/committed_offsets.h"
#include "model/group/group_trace.h"
#include "model/group/modern/consumer_groups.h"
#include "model/metadata/image.h"
#include "model/types.h"
#include "model/wire/control_batch.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/list_groups.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_delete.h"
#include "model/wire/messages/offset_fetch.h"
#include "sim/random.h"
#include "sim/sync/future.h"

namespace assize::model::group {

/// Whether OffsetFetch waits until all earlier commits are replicated and transactions have
/// ended.
enum class RequireStable : bool { kNo, kYes };

/// The groups in one partition of __consumer_offsets and their committed offsets: the state of a
/// coordinator::Shard. No function waits.
///
/// Invariant: a group id belongs to a classic group or to one of the new protocol, never to both.
/// Events: model/events/group.h.
/// Source: Kafka, GroupCoordinatorShard.
class GroupShard {
public:
    static constexpr DelayPoint kDelayPoint = DelayPoint::kGroupEvent;

    template <class Response = std::monostate>
    using Outcome = coordinator::Outcome<Response>;
    using MemberResponse = std::variant<wire::JoinGroupResponse, wire::SyncGroupResponse>;
    using Waiting = sim::Future<MemberResponse>;

    /// Requires: `config` outlives this object.
    GroupShard(const config::BrokerConfig& config, sim::Random random,
               std::shared_ptr<GroupTrace> trace = std::make_shared<GroupTrace>());

    // --- Members: group_shard.cpp.

    /// The response to a member of the classic protocol. In a classic group it often depends on
    /// other members: then the future has it, which is broken if this broker stops coordinating.
    template <class Response>
    struct MemberResult {
        Outcome<Response> outcome;
        std::optional<Waiting> later = std::nullopt;
    };
    MemberResult<wire::JoinGroupResponse> join(const wire::JoinGroupRequest& request,
                                               const RequestOrigin& origin, coordinator::Now now);
    MemberResult<wire::SyncGroupResponse> sync(const wire::SyncGroupRequest& request,
                                               coordinator::Now now);
    Outcome<wire::HeartbeatResponse> heartbeat(const wire::HeartbeatRequest& request,
                                               coordinator::Now now);
    Outcome<wire::LeaveGroupResponse> leave(const wire::LeaveGroupRequest& request,
                                            coordinator::Now now);
    Outcome<wire::ConsumerGroupHeartbeatResponse> heartbeat(
        const wire::ConsumerGroupHeartbeatRequest& request, const RequestOrigin& origin,
        coordinator::Now now);
    /// Removes a group of the new protocol without members. Requires: called before the join of a
    /// new classic member.
    Outcome<> make_way_for_classic(const std::string& group);

    // --- Offsets: group_shard_offsets.cpp. Topics have names, in every version of the
    // request.

    Outcome<wire::OffsetCommitResponse> commit(const wire::OffsetCommitRequest& request,
                                               std::int16_t version, coordinator::Now now);
    /// `committed`: offsets with records from there on are not visible.
    wire::OffsetFetchResponse::Group fetch(const wire::OffsetFetchRequest::Group& request,
                                           Offset committed,
                                           RequireStable require_stable = RequireStable::kNo) const;
    /// Returns the offsets without the events that fetch() emits.
    const CommittedOffsets& committed_offsets() const { return offsets_; }
    /// Commits offsets that stay pending until the transaction ends.
    /// `version`: of the TxnOffsetCommit request.
    Outcome<wire::OffsetCommitResponse> commit_in_transaction(
        const wire::OffsetCommitRequest& request, const coordinator::WriteTransaction& transaction,
        std::int16_t version, coordinator::Now now);
    Outcome<wire::OffsetDeleteResponse> delete_offsets(const wire::OffsetDeleteRequest& request);
    /// Deletes the offsets of deleted topics.
    Outcome<> delete_topics(const std::set<std::string>& topics) const;

    // --- Groups: group_shard.cpp.

    /// Describes a classic group; describe_modern() describes one of the new protocol.
    wire::DescribeGroupsResponse::Group describe(const std::string& group) const;
    wire::ConsumerGroupDescribeResponse::Group describe_modern(const std::string& group) const {
        return modern_.describe(group);
    }
    std::vector<wire::ListGroupsResponse::Group> list(const wire::ListGroupsRequest& request) const;
    /// Codes: kGroupIdNotFound, kNonEmptyGroup.
    Outcome<wire::ErrorCode> delete_group(const std::string& group) const;

    // --- The state of a shard.

    void on_metadata(const metadata::MetadataImage& image);
    void replay(const coordinator::CoordinatorRecord& record, Offset at, Offset committed);
    void end_transaction(const wire::EndTransactionMarker& marker, Offset at, Offset committed);
    void on_loaded(Offset end, coordinator::Now now);
    void on_unloaded();
    sim::MonotonicInstant next_deadline() const;
    Outcome<> expire_next(coordinator::Now now);

private:
    GroupTrace::Generations generations() const;
    std::pair<WaiterId, Waiting> add_waiter();
    void send_replies(std::vector<WaiterReply> replies);
    /// Returns the outcome of the last call to classic_, and sends its replies at once.
    template <class Response>
    Outcome<Response> classic_outcome(Response response);
    /// Completes the outcome of a call to modern_, which can change the protocol of the group.
    /// `removal`: reason for removed members, if any.
    template <class Response>
    Outcome<Response> modern_outcome(const std::string& group, Outcome<Response> outcome,
                                     MemberRemoval removal = MemberRemoval::kLeft);

    /// Returns the records of the offsets in a request, and a result for each partition:
    /// `rejection` for all of them, if it is an error.
    Outcome<wire::OffsetCommitResponse> records_of_commit(const wire::OffsetCommitRequest& request,
                                                          wire::ErrorCode rejection,
                                                          coordinator::Now now) const;
    void replay_offset(const wire::OffsetCommitKey& key,
                       const coordinator::CoordinatorRecord& record, Offset at, Offset committed);
    bool takes_from_old_generation(const wire::OffsetCommitRequest& request) const;
    wire::ErrorCode rejection_in_transaction(const wire::OffsetCommitRequest& request) const;
    wire::ErrorCode rejection_of_commit(const wire::OffsetCommitRequest& request,
                                        std::int16_t version) const;
    wire::ErrorCode rejection_of_classic_commit(const ClassicGroup* group,
                                                const wire::OffsetCommitRequest& request,
                                                std::int16_t version) const;
    /// Adds tombstones for all offsets of a group for which `is_wanted` is true.
    template <class IsWanted>
    void delete_offsets_of(const std::string& group, IsWanted is_wanted,
                           std::vector<coordinator::CoordinatorRecord>& records) const;
    /// Adds an event to the outcome for each tombstone of an offset in it.
    template <class Response>
    Outcome<Response> with_removal_events(Outcome<Response> outcome, OffsetRemoval reason) const;

    // Expiry of committed offsets.
    bool is_expired(const ClassicGroup& group, const TopicPartition& partition,
                    const wire::OffsetCommitValue& value, std::int64_t now_ms) const;
    bool is_expired(const wire::OffsetCommitValue& value, std::int64_t since_ms,
                    std::int64_t now_ms) const;
    /// Deletes the offsets of a group for which `is_over` is true. Returns true if others remain.
    template <class IsExpired>
    bool expire_offsets(const std::string& group, IsExpired is_over,
                        std::vector<coordinator::CoordinatorRecord>& records) const;
    /// Deletes expired offsets, and groups without members and offsets.
    Outcome<> clean_up(coordinator::Now now) const;

    const config::BrokerConfig& config_;  // From the start of the broker.
    decltype(metadata::MetadataImage::configs) dynamic_configs_;
    const std::shared_ptr<GroupTrace> trace_;
    ClassicGroups classic_;
    ConsumerGroups modern_;
    CommittedOffsets offsets_;
    PendingOffsets pending_;
    std::map<WaiterId, sim::Promise<MemberResponse>> waiters_;
    std::uint64_t last_waiter_ = 0;
    sim::MonotonicInstant next_clean_up_ = sim::MonotonicInstant::never();
};

// Removal of committed offsets, shared by several files of GroupShard.

template <class IsWanted>
void GroupShard::delete_offsets_of(const std::string& group, IsWanted is_wanted,
                                   std::vector<coordinator::CoordinatorRecord>& records) const {
    for (const auto& [partition, offset] : offsets_.of(group)) {
        const wire::OffsetCommitValue* value = offset.newest();
        if (!value || !is_wanted(partition, *value)) continue;
        records.push_back(coordinator::tombstone(
            wire::OffsetCommitKey{group, partition.topic, partition.partition}));
    }
    // A tombstone also deletes the pending offsets of transactions for the partition.
    const CommittedOffsets::Offsets& committed = offsets_.of(group);
    for (const auto& [partition, pending] : pending_.of(group)) {
        const auto known = committed.find(partition);
        if (known != committed.end() && known->second.newest()) continue;
        if (!is_wanted(partition, pending)) continue;
        records.push_back(coordinator::tombstone(
            wire::OffsetCommitKey{group, partition.topic, partition.partition}));
    }
}

template <class Response>
GroupShard::Outcome<Response> GroupShard::with_removal_events(Outcome<Response> outcome,
                                                              OffsetRemoval reason) const {
    outcome.on_appended = [trace = trace_, reason](const auto& records, Offset at,
                                                   coordinator::Now) {
        for (const coordinator::CoordinatorRecord& record : records) {
            const Offset written_at = std::exchange(at, next(at));
            const auto type = coordinator::type_of(record.key);
            if (type == wire::ConsumerGroupMetadataKey::kRecordId) {
                const auto deleted =
                    coordinator::decode_key<wire::ConsumerGroupMetadataKey>(record.key);
                trace->state_changed({.group = deleted->group_id,
                                      .protocol = "consumer",
                                      .from = "Empty",
                                      .to = "Dead",
                                      .generation = 0,
                                      .members = 0,
                                      .reason = "the group was deleted"});
            }
            if (type != wire::OffsetCommitKey::kRecordId) continue;
            const auto key = *coordinator::decode_key<wire::OffsetCommitKey>(record.key);
            trace->offset_removed({key.group, {key.topic, key.partition}, written_at}, reason);
        }
    };
    return outcome;
}

}  // namespace assize::model::group
