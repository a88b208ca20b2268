#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "model/config/broker_config.h"
#include "model/coordinator/shard.h"
#include "model/group/group_shard.h"
#include "model/group/group_trace.h"
#include "model/metadata/control_plane.h"
#include "model/metadata/delta.h"
#include "model/replication/leadership_listener.h"
#include "model/replication/transaction_verification.h"
#include "model/wire/control_batch.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/sync_group.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/sync/task_group.h"

namespace assize::model::group {

/// Coordinates the groups of the partitions of __consumer_offsets that this broker leads.
///
/// Each request can fail with kNotCoordinator, with kCoordinatorLoadInProgress, and with
/// error_of_append() if its records cannot be written. Any number of fibers can use it.
/// Source: Kafka, GroupCoordinatorService.
class GroupCoordinator final : public replication::LeadershipListener {
public:
    struct Options {
        const config::BrokerConfig& config;
        const metadata::ControlPlane& controllers;  // For the metadata.
        sim::Incarnation incarnation;               // Of the broker.
        sim::Random random;                         // For member ids: differs in each incarnation.
        replication::TransactionVerification& verification;
        sim::TaskGroup& tasks;
    };

    /// Requires: objects in the options outlive this one, except `tasks`, which is destroyed before
    /// it.
    explicit GroupCoordinator(const Options& options) : options_(options) {}

    void on_elected(const std::shared_ptr<replication::Partition>& partition,
                    LeaderEpoch epoch) override;
    void on_resigned(const replication::Partition& partition) override;
    /// Informs the groups about changed topics, and deletes the offsets of deleted ones.
    void on_metadata(const metadata::MetadataDelta& delta);

    wire::JoinGroupResponse join(sim::Fiber& fiber, const wire::JoinGroupRequest& request,
                                 const RequestOrigin& origin);
    wire::SyncGroupResponse sync(sim::Fiber& fiber, const wire::SyncGroupRequest& request);
    wire::HeartbeatResponse heartbeat(sim::Fiber& fiber, const wire::HeartbeatRequest& request);
    wire::LeaveGroupResponse leave(sim::Fiber& fiber, const wire::LeaveGroupRequest& request);
    wire::ConsumerGroupHeartbeatResponse heartbeat(
        sim::Fiber& fiber, const wire::ConsumerGroupHeartbeatRequest& request,
        const RequestOrigin& origin);

    /// Requires: the topics have names, and exist.
    wire::OffsetCommitResponse commit(sim::Fiber& fiber, const wire::OffsetCommitRequest& request,
                                      std::int16_t version);
    /// With RequireStable::kYes, waits until all earlier commits are replicated. Otherwise returns
    /// the offsets known to be replicated: on a new leader, some may be missing.
    wire::OffsetFetchResponse::Group fetch(sim::Fiber& fiber,
                                           const wire::OffsetFetchRequest::Group& request,
                                           RequireStable require_stable);
    /// Commits offsets that stay pending until the transaction ends.
    /// Requires: the topics have names, and exist.
    wire::TxnOffsetCommitResponse commit_in_transaction(sim::Fiber& fiber,
                                                        const wire::TxnOffsetCommitRequest& request,
                                                        std::int16_t version);
    /// Writes the marker of a transaction to a partition of __consumer_offsets, and commits or
    /// drops the pending offsets. Codes: kNotLeaderOrFollower if this broker does not coordinate
    /// the groups of the partition or has not loaded them; like the append.
    wire::ErrorCode end_transaction(sim::Fiber& fiber, std::int32_t partition,
                                    const wire::EndTransactionMarker& marker,
                                    std::int8_t transaction_version);
    wire::OffsetDeleteResponse delete_offsets(sim::Fiber& fiber,
                                              const wire::OffsetDeleteRequest& request);

    wire::DescribeGroupsResponse::Group describe(const std::string& group) const;
    /// Describes a group of the new protocol.
    wire::ConsumerGroupDescribeResponse::Group describe_modern(const std::string& group) const;
    wire::ListGroupsResponse list(const wire::ListGroupsRequest& request) const;
    wire::ErrorCode delete_group(sim::Fiber& fiber, const std::string& group);

    /// Returns the shard of a partition of __consumer_offsets, or null if it has none.
    const coordinator::Shard<GroupShard>* shard_at(std::int32_t partition) const {
        const auto found = shards_.find(partition);
        return found == shards_.end() ? nullptr : found->second.shard.get();
    }

private:
    using Shard = coordinator::Shard<GroupShard>;
    struct Coordinated {
        std::shared_ptr<Shard> shard;
        std::shared_ptr<GroupTrace> trace;
    };

    /// Returns null if this broker does not coordinate the group.
    std::shared_ptr<Shard> shard_of(const std::string& group) const;
    coordinator::Shard<GroupShard>::Result<wire::OffsetCommitResponse> write_in_transaction(
        sim::Fiber& fiber, const wire::TxnOffsetCommitRequest& request, std::int16_t version);
    template <class Decide>
    auto write(sim::Fiber& fiber, const std::string& group, Decide decide);
    template <class Response, class Decide>
    Response wait_for_response(sim::Fiber& fiber, const std::string& group, Decide decide,
                               Response (*rejected)(wire::ErrorCode));

    const Options options_;
    std::map<std::int32_t, Coordinated> shards_;  // By partition.
};

}  // namespace assize::model::group
