// Offsets in transactions for GroupCoordinator.

#include <optional>
#include <utility>

#include "model/group/group_coordinator.h"
#include "model/replication/transactional_write.h"

namespace assize::model::group {

using coordinator::Now;
using wire::ErrorCode;

namespace {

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
        auto& answers = response.topics.emplace_back();
        answers.name = topic.name;
        answers.topic_id = topic.topic_id;
        for (std::size_t j = 0; j < topic.partitions.size(); ++j) {
            answers.partitions.push_back(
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
