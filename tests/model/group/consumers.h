#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "model/group/assignors/consumer_protocol.h"
#include "tests/model/group/shard_world.h"

namespace assize::model::group {

inline constexpr const char* kReaders = "readers";
inline constexpr const char* kTopic = "orders";
inline constexpr std::int32_t kPartitions = 4;

/// A member of the group "readers" with either protocol, reduced to its requests.
class Consumer {
public:
    explicit Consumer(std::string id) : id_(std::move(id)) {}
    virtual ~Consumer() = default;
    Consumer(const Consumer&) = delete;
    Consumer& operator=(const Consumer&) = delete;

    /// Sends the next request, unless one is pending.
    virtual void step(ShardWorld& world) = 0;
    virtual void leave(ShardWorld& world) = 0;

    const std::string& id() const { return id_; }
    std::int32_t generation() const { return generation_; }
    const std::set<std::int32_t>& owned() const { return owned_; }

    wire::ErrorCode commit(ShardWorld& world, std::int32_t partition, std::int64_t offset) const {
        wire::OffsetCommitRequest request{
            .group_id = kReaders, .generation_id_or_member_epoch = generation_, .member_id = id_};
        request.topics.emplace_back().name = kTopic;
        request.topics[0].partitions.push_back(
            {.partition_index = partition, .committed_offset = offset});
        const auto response = world.apply(world.groups().commit(request, 9, world.now()));
        return response.topics[0].partitions[0].error_code;
    }

protected:
    std::string id_;
    std::int32_t generation_ = -1;
    std::set<std::int32_t> owned_;
};

/// Joins, syncs and sends heartbeats. As leader it assigns the partitions in turn.
class ClassicConsumer final : public Consumer {
public:
    ClassicConsumer() : Consumer("") {}

    void step(ShardWorld& world) override {
        if (waiting_ && !waiting_->value()) return;
        if (waiting_) {
            const auto waiting = std::exchange(waiting_, std::nullopt);
            std::visit([&](const auto& response) { on_response(world, response); },
                       *waiting->value());
        } else if (generation_ < 0) {
            join(world);
        } else {
            const auto response = world.apply(world.groups().heartbeat(
                {.group_id = kReaders, .generation_id = generation_, .member_id = id_},
                world.now()));
            if (response.error_code != wire::ErrorCode::kNone) begin_again(response.error_code);
        }
    }
    void leave(ShardWorld& world) override {
        world.apply(world.groups().leave({.group_id = kReaders, .members = {{.member_id = id_}}},
                                         world.now()));
    }

private:
    void join(ShardWorld& world) {
        wire::JoinGroupRequest request{.group_id = kReaders,
                                       .session_timeout_ms = 10'000,
                                       .rebalance_timeout_ms = 20'000,
                                       .member_id = id_,
                                       .protocol_type = "consumer"};
        request.protocols = {
            {.name = "range", .metadata = encode_subscription({.topics = {kTopic}})}};
        if (id_.empty()) world.apply(world.groups().make_way_for_classic(kReaders));
        const RequestOrigin origin{.client_id = "c", .client_host = "/h", .version = 9};
        take(world, world.groups().join(request, origin, world.now()));
    }

    template <class Response>
    void take(ShardWorld& world, GroupShard::MemberResult<Response> reply) {
        waiting_ = std::move(reply.later);
        const Response response = world.apply(std::move(reply.outcome));
        if (!waiting_) on_response(world, response);
    }

    void on_response(ShardWorld& world, const wire::JoinGroupResponse& joined) {
        if (joined.error_code == wire::ErrorCode::kMemberIdRequired) id_ = joined.member_id;
        if (joined.error_code != wire::ErrorCode::kNone) return begin_again(joined.error_code);
        id_ = joined.member_id;
        generation_ = joined.generation_id;
        wire::SyncGroupRequest request{.group_id = kReaders,
                                       .generation_id = generation_,
                                       .member_id = id_,
                                       .protocol_type = "consumer",
                                       .protocol_name = "range"};
        const auto members = static_cast<std::int32_t>(joined.members.size());
        for (std::int32_t i = 0; i < members; ++i) {
            std::vector<TopicPartition> mine;
            for (std::int32_t each = i; each < kPartitions; each += members) {
                mine.push_back({kTopic, each});
            }
            request.assignments.push_back(
                {.member_id = joined.members[static_cast<std::size_t>(i)].member_id,
                 .assignment = encode_assignment(to_assignment(mine))});
        }
        take(world, world.groups().sync(request, world.now()));
    }
    void on_response(ShardWorld&, const wire::SyncGroupResponse& synced) {
        if (synced.error_code != wire::ErrorCode::kNone) return begin_again(synced.error_code);
        const auto assignment = decode_assignment(synced.assignment);
        if (!assignment) return;  // The leader forgot it.
        for (const auto& each : partitions_of(*assignment)) owned_.insert(each.partition);
    }

    void begin_again(wire::ErrorCode error) {
        if (error == wire::ErrorCode::kUnknownMemberId) id_.clear();
        generation_ = -1;
        owned_.clear();
    }

    std::optional<GroupShard::Waiting> waiting_;
};

/// Sends heartbeats of the new protocol, and revokes partitions at once.
class ModernConsumer final : public Consumer {
public:
    explicit ModernConsumer(std::string id) : Consumer(std::move(id)) { generation_ = kJoinEpoch; }

    void step(ShardWorld& world) override {
        wire::ConsumerGroupHeartbeatRequest request{.group_id = kReaders,
                                                    .member_id = id_,
                                                    .member_epoch = generation_,
                                                    .rebalance_timeout_ms = 20'000};
        request.subscribed_topic_names = {{kTopic}};
        request.topic_partitions.emplace();
        const Uuid topic = world.topics().find(kTopic)->id;
        if (!owned_.empty()) {
            request.topic_partitions->push_back(
                {.topic_id = topic, .partitions = {owned_.begin(), owned_.end()}});
        }
        const auto response = send(world, request);
        if (response.error_code != wire::ErrorCode::kNone) {
            generation_ = kJoinEpoch;
            owned_.clear();
            return;
        }
        generation_ = response.member_epoch;
        if (!response.assignment) return;
        owned_.clear();
        for (const auto& each : response.assignment->topic_partitions) {
            owned_.insert(each.partitions.begin(), each.partitions.end());
        }
    }
    void leave(ShardWorld& world) override {
        send(world, {.group_id = kReaders, .member_id = id_, .member_epoch = kLeaveEpoch});
    }

private:
    static wire::ConsumerGroupHeartbeatResponse send(
        ShardWorld& world, const wire::ConsumerGroupHeartbeatRequest& request) {
        const RequestOrigin origin{.client_id = "m", .client_host = "/h", .version = 1};
        return world.apply(world.groups().heartbeat(request, origin, world.now()));
    }
};

}  // namespace assize::model::group
