#include "model/group/group_coordinator.h"

#include <limits>
#include <optional>
#include <utility>
#include <variant>

#include "model/coordinator/java_text.h"
#include "model/metadata/topic_name.h"
#include "model/replication/add_partitions_to_txn_manager.h"
#include "model/replication/partition.h"

namespace assize::model::group {

using coordinator::Now;
using metadata::kOffsetsTopic;
using wire::ErrorCode;

namespace {

/// Committed end for readers that see all written records.
constexpr Offset kNewest = Offset(std::numeric_limits<std::int64_t>::max());

wire::OffsetCommitRequest commit_of(const wire::TxnOffsetCommitRequest& request) {
    wire::OffsetCommitRequest commit;
    commit.group_id = request.group_id;
    commit.generation_id_or_member_epoch = request.generation_id_or_member_epoch;
    commit.member_id = request.member_id;
    commit.group_instance_id = request.group_instance_id;
    for (const auto& topic : request.topics) {
        auto& copy = commit.topics.emplace_back();
        copy.name = topic.name;
        copy.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions) {
            copy.partitions.push_back({.partition_index = partition.partition_index,
                                       .committed_offset = partition.committed_offset,
                                       .committed_leader_epoch = partition.committed_leader_epoch,
                                       .committed_metadata = partition.committed_metadata});
        }
    }
    return commit;
}

/// Converts an error of the transaction coordinator to that for the client. Old clients retry after
/// COORDINATOR_LOAD_IN_PROGRESS without looking for the coordinator.
ErrorCode error_of_verification(ErrorCode error) {
    return error == ErrorCode::kNetworkException ? ErrorCode::kCoordinatorLoadInProgress
                                                 : error_of_append(error);
}

}  // namespace

// --- The partitions of the offsets topic.

void GroupCoordinator::on_elected(const std::shared_ptr<replication::Partition>& partition,
                                  LeaderEpoch epoch) {
    if (partition->partition().topic != kOffsetsTopic) return;
    const std::int32_t index = partition->partition().partition;
    // If the broker is elected again, its state still equals the replayed log and is kept. A shard
    // that could not be loaded is loaded again.
    const auto known = shards_.find(index);
    if (known != shards_.end() && known->second.shard->rejection() != ErrorCode::kNotCoordinator) {
        return known->second.trace->set_epoch(epoch);
    }
    const auto stream =
        static_cast<std::uint64_t>(index) << 32 | static_cast<std::uint32_t>(epoch.value());
    const auto trace = std::make_shared<GroupTrace>(options_.incarnation,
                                                    to_string(partition->partition()), epoch);
    const auto shard = std::make_shared<Shard>(
        coordinator::ShardLog(partition, options_.config.bug, options_.config.release),
        GroupShard(options_.config, options_.random.split("member ids", stream), trace),
        options_.config.offsets_commit_timeout, options_.tasks);
    shard->tell([&](GroupShard& groups) { groups.on_metadata(options_.controllers.image()); });
    shards_.insert_or_assign(index, Coordinated{shard, trace});
    options_.tasks.spawn([shard](sim::Fiber& fiber) { shard->run(fiber); });
}

void GroupCoordinator::on_resigned(const replication::Partition& partition) {
    if (partition.partition().topic != kOffsetsTopic) return;
    const auto coordinated = shards_.extract(partition.partition().partition);
    if (!coordinated.empty()) coordinated.mapped().shard->close();
}

void GroupCoordinator::on_metadata(const metadata::MetadataDelta& delta) {
    std::set<std::string> deleted;
    for (const auto& [id, name] : delta.deleted_topics()) deleted.insert(name);
    const bool is_news =
        !deleted.empty() || !delta.changed_partitions().empty() || !delta.changed_configs().empty();
    if (!is_news) return;
    for (const auto& [index, coordinated] : shards_) {
        const std::shared_ptr<Shard>& shard = coordinated.shard;
        shard->tell([&](GroupShard& groups) { groups.on_metadata(delta.image()); });
        if (deleted.empty()) continue;
        options_.tasks.spawn([shard, deleted](sim::Fiber& fiber) {
            static_cast<void>(shard->submit(fiber, [&](const GroupShard& groups, Now) {
                return groups.delete_topics(deleted);
            }));
        });
    }
}

std::shared_ptr<GroupCoordinator::Shard> GroupCoordinator::shard_of(
    const std::string& group) const {
    const metadata::TopicImage* topic = options_.controllers.image().topics.find(kOffsetsTopic);
    if (!topic) return nullptr;
    const auto found = shards_.find(
        coordinator::partition_for(group, static_cast<std::int32_t>(topic->partitions.size())));
    return found == shards_.end() ? nullptr : found->second.shard;
}

template <class Decide>
auto GroupCoordinator::write(sim::Fiber& fiber, const std::string& group, Decide decide) {
    const std::shared_ptr<Shard> shard = shard_of(group);
    using ShardResult = decltype(shard->write(fiber, decide));
    if (!shard) return ShardResult(sim::Failure(ErrorCode::kNotCoordinator));
    auto written = shard->write(fiber, std::move(decide));
    return written ? written : ShardResult(sim::Failure(error_of_append(written.error())));
}

// --- Members.

template <class Response, class Decide>
Response GroupCoordinator::wait_for_response(sim::Fiber& fiber, const std::string& group,
                                             Decide decide, Response (*rejected)(ErrorCode)) {
    const std::shared_ptr<Shard> shard = shard_of(group);
    if (!shard) return rejected(ErrorCode::kNotCoordinator);
    std::optional<GroupShard::Waiting> later;
    auto submitted = shard->submit(fiber, [&](GroupShard& groups, Now now) {
        auto response = decide(groups, now);
        later = std::move(response.later);
        return std::move(response.outcome);
    });
    if (later) {
        // If the records could not be written, the reply has the error.
        const auto reply = later->get(fiber);
        return reply ? std::get<Response>(**reply) : rejected(ErrorCode::kNotCoordinator);
    }
    auto written = shard->wait_until_committed(fiber, std::move(submitted));
    return written ? std::move(*written) : rejected(error_of_append(written.error()));
}

wire::JoinGroupResponse GroupCoordinator::join(sim::Fiber& fiber,
                                               const wire::JoinGroupRequest& request,
                                               const RequestOrigin& origin) {
    if (const auto shard = request.member_id.empty() ? shard_of(request.group_id) : nullptr) {
        static_cast<void>(shard->submit(fiber, [&](GroupShard& groups, Now) {
            return groups.make_way_for_classic(request.group_id);
        }));
    }
    return wait_for_response<wire::JoinGroupResponse>(
        fiber, request.group_id,
        [&](GroupShard& groups, Now now) { return groups.join(request, origin, now); },
        [](ErrorCode error) { return join_error(error, {}); });
}

wire::SyncGroupResponse GroupCoordinator::sync(sim::Fiber& fiber,
                                               const wire::SyncGroupRequest& request) {
    return wait_for_response<wire::SyncGroupResponse>(
        fiber, request.group_id,
        [&](GroupShard& groups, Now now) { return groups.sync(request, now); }, &sync_error);
}

wire::ConsumerGroupHeartbeatResponse GroupCoordinator::heartbeat(
    sim::Fiber& fiber, const wire::ConsumerGroupHeartbeatRequest& request,
    const RequestOrigin& origin) {
    auto response = write(fiber, request.group_id, [&](GroupShard& groups, Now now) {
        return groups.heartbeat(request, origin, now);
    });
    if (response) return std::move(*response);
    return {.error_code = response.error()};
}

wire::HeartbeatResponse GroupCoordinator::heartbeat(sim::Fiber& fiber,
                                                    const wire::HeartbeatRequest& request) {
    auto response = write(fiber, request.group_id, [&](GroupShard& groups, Now now) {
        return groups.heartbeat(request, now);
    });
    if (response) return std::move(*response);
    // Members should not look for another coordinator while this one loads.
    const bool is_loading = response.error() == ErrorCode::kCoordinatorLoadInProgress;
    return {.error_code = is_loading ? ErrorCode::kNone : response.error()};
}

wire::LeaveGroupResponse GroupCoordinator::leave(sim::Fiber& fiber,
                                                 const wire::LeaveGroupRequest& request) {
    auto response = write(fiber, request.group_id,
                          [&](GroupShard& groups, Now now) { return groups.leave(request, now); });
    if (response) return std::move(*response);
    return {.error_code = response.error()};
}

// --- Offsets.

wire::OffsetCommitResponse GroupCoordinator::commit(sim::Fiber& fiber,
                                                    const wire::OffsetCommitRequest& request,
                                                    std::int16_t version) {
    auto response = write(fiber, request.group_id, [&](GroupShard& groups, Now now) {
        return groups.commit(request, version, now);
    });
    if (response) return std::move(*response);
    wire::OffsetCommitResponse rejected;
    for (const auto& topic : request.topics) {
        rejected.topics.push_back({.name = topic.name, .topic_id = topic.topic_id});
        for (const auto& partition : topic.partitions) {
            rejected.topics.back().partitions.push_back(
                {.partition_index = partition.partition_index, .error_code = response.error()});
        }
    }
    return rejected;
}

wire::OffsetFetchResponse::Group GroupCoordinator::fetch(
    sim::Fiber& fiber, const wire::OffsetFetchRequest::Group& request,
    RequireStable require_stable) {
    wire::OffsetFetchResponse::Group rejected{.group_id = request.group_id,
                                              .error_code = ErrorCode::kNotCoordinator};
    const std::shared_ptr<Shard> shard = shard_of(request.group_id);
    if (!shard) return rejected;
    const bool is_stable = require_stable == RequireStable::kYes;
    auto response =
        is_stable
            ? shard->write(fiber,
                           [&](const GroupShard& groups, Now) {
                               return coordinator::Outcome<wire::OffsetFetchResponse::Group>{
                                   .response = groups.fetch(request, kNewest, require_stable)};
                           })
            : shard->read([&](const GroupShard& groups, Offset committed) {
                  return groups.fetch(request, committed, require_stable);
              });
    if (response) return std::move(*response);
    // Old consumers do not retry after a timeout: this error makes them look for the coordinator.
    const ErrorCode error = error_of_append(response.error());
    const bool is_timeout = error == ErrorCode::kCoordinatorNotAvailable;
    rejected.error_code = is_timeout ? ErrorCode::kNotCoordinator : error;
    return rejected;
}

wire::OffsetDeleteResponse GroupCoordinator::delete_offsets(
    sim::Fiber& fiber, const wire::OffsetDeleteRequest& request) {
    auto response = write(fiber, request.group_id,
                          [&](GroupShard& groups, Now) { return groups.delete_offsets(request); });
    if (response) return std::move(*response);
    return {.error_code = response.error()};
}

// --- Groups.

wire::DescribeGroupsResponse::Group GroupCoordinator::describe(const std::string& group) const {
    const std::shared_ptr<Shard> shard = shard_of(group);
    wire::DescribeGroupsResponse::Group rejected{.error_code = ErrorCode::kNotCoordinator,
                                                 .group_id = group};
    if (!shard) return rejected;
    auto described =
        shard->read([&](const GroupShard& groups, Offset) { return groups.describe(group); });
    if (described) return std::move(*described);
    rejected.error_code = described.error();
    return rejected;
}

wire::ConsumerGroupDescribeResponse::Group GroupCoordinator::describe_modern(
    const std::string& group) const {
    const std::shared_ptr<Shard> shard = shard_of(group);
    if (!shard) return {.error_code = ErrorCode::kNotCoordinator, .group_id = group};
    auto described = shard->read(
        [&](const GroupShard& groups, Offset) { return groups.describe_modern(group); });
    if (described) return std::move(*described);
    return {.error_code = described.error(), .group_id = group};
}

wire::ListGroupsResponse GroupCoordinator::list(const wire::ListGroupsRequest& request) const {
    wire::ListGroupsResponse response;
    for (const auto& [index, coordinated] : shards_) {
        auto listed = coordinated.shard->read(
            [&](const GroupShard& groups, Offset) { return groups.list(request); });
        if (!listed) {
            response.groups.clear();
            response.error_code = listed.error();
            return response;
        }
        for (auto& group : *listed) response.groups.push_back(std::move(group));
    }
    return response;
}

ErrorCode GroupCoordinator::delete_group(sim::Fiber& fiber, const std::string& group) {
    const auto deleted = write(
        fiber, group, [&](const GroupShard& groups, Now) { return groups.delete_group(group); });
    return deleted ? *deleted : deleted.error();
}

// --- Offsets in transactions for GroupCoordinator.

coordinator::Shard<GroupShard>::Result<wire::OffsetCommitResponse>
GroupCoordinator::write_in_transaction(sim::Fiber& fiber,
                                       const wire::TxnOffsetCommitRequest& request,
                                       std::int16_t version) {
    if (request.group_id.empty()) return sim::Failure(ErrorCode::kInvalidGroupId);
    const std::shared_ptr<Shard> shard = shard_of(request.group_id);
    if (!shard) return sim::Failure(ErrorCode::kNotCoordinator);
    const replication::TransactionalProducer producer{request.transactional_id,
                                                      ProducerId(request.producer_id),
                                                      ProducerEpoch(request.producer_epoch)};
    const auto permissions = options_.verification.verify(
        fiber, producer, {{.partition = shard->partition(), .base_sequence = std::nullopt}},
        replication::operation_of_txn_offset_commit(version));
    const auto& permission = permissions.front();
    if (permission.error != ErrorCode::kNone) {
        return sim::Failure(error_of_verification(permission.error));
    }
    const wire::OffsetCommitRequest commit = commit_of(request);
    auto written = shard->write(fiber, [&](GroupShard& groups, Now now) {
        return groups.commit_in_transaction(commit, {producer.id, producer.epoch, permission.guard},
                                            version, now);
    });
    if (!written) return sim::Failure(error_of_append(written.error()));
    return written;
}

wire::TxnOffsetCommitResponse GroupCoordinator::commit_in_transaction(
    sim::Fiber& fiber, const wire::TxnOffsetCommitRequest& request, std::int16_t version) {
    const auto written = write_in_transaction(fiber, request, version);
    wire::TxnOffsetCommitResponse response;
    for (std::size_t i = 0; i < request.topics.size(); ++i) {
        const auto& topic = request.topics[i];
        auto& responses = response.topics.emplace_back();
        responses.name = topic.name;
        responses.topic_id = topic.topic_id;
        for (std::size_t j = 0; j < topic.partitions.size(); ++j) {
            responses.partitions.push_back(
                {.partition_index = topic.partitions[j].partition_index,
                 .error_code =
                     written ? written->topics[i].partitions[j].error_code : written.error()});
        }
    }
    return response;
}

ErrorCode GroupCoordinator::end_transaction(sim::Fiber& fiber, std::int32_t partition,
                                            const wire::EndTransactionMarker& marker,
                                            std::int8_t transaction_version) {
    const auto found = shards_.find(partition);
    if (found == shards_.end()) return ErrorCode::kNotLeaderOrFollower;
    const std::shared_ptr<Shard> shard = found->second.shard;
    const auto ended = shard->end_transaction(fiber, marker, transaction_version);
    if (ended) return ErrorCode::kNone;
    // The transaction coordinator does not expect the errors of a group coordinator.
    const bool is_away = ended.error() == ErrorCode::kCoordinatorLoadInProgress ||
                         ended.error() == ErrorCode::kNotCoordinator;
    return is_away ? ErrorCode::kNotLeaderOrFollower : ended.error();
}

}  // namespace assize::model::group
