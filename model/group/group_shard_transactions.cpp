// Offsets in transactions for GroupShard.

#include <utility>

#include "model/group/group_shard.h"
#include "model/planted_bug.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

// Up to this version of TxnOffsetCommit, clients know no other error for a late commit.
constexpr std::int16_t kLastWithIllegalGeneration = 5;

ErrorCode error_of_txn_offset_commit(ErrorCode error, std::int16_t version) {
    const bool is_new =
        error == ErrorCode::kStaleMemberEpoch || error == ErrorCode::kGroupIdNotFound;
    return is_new && version <= kLastWithIllegalGeneration ? ErrorCode::kIllegalGeneration : error;
}

}  // namespace

/// Unlike for a plain commit, the state of the group does not matter, and a request with neither a
/// member nor a generation is accepted: old clients send none.
ErrorCode GroupShard::refusal_in_transaction(const wire::OffsetCommitRequest& request) const {
    const ConsumerGroup* modern = modern_.find(request.group_id);
    const ClassicGroup* classic = classic_.find(request.group_id);
    const std::int32_t generation = request.generation_id_or_member_epoch;
    if (!modern && !classic && generation >= 0) return ErrorCode::kGroupIdNotFound;
    if (generation < 0 && request.member_id.empty() && !request.group_instance_id) {
        return ErrorCode::kNone;
    }
    if (takes_from_old_generation(request)) return ErrorCode::kNone;
    if (modern) return modern_.check_commit(request, wire::OffsetCommitRequest::kVersionMax);
    const bool is_empty = !classic || classic->state() == ClassicState::kEmpty;
    if (is_empty && generation < 0) return ErrorCode::kNone;
    const ErrorCode error = classic->check_member(request.member_id, request.group_instance_id);
    if (error != ErrorCode::kNone) return error;
    return generation == classic->generation() ? ErrorCode::kNone : ErrorCode::kIllegalGeneration;
}

GroupShard::Outcome<wire::OffsetCommitResponse> GroupShard::commit_in_transaction(
    const wire::OffsetCommitRequest& request, const coordinator::WriteTransaction& transaction,
    std::int16_t version, coordinator::Now now) {
    const ErrorCode refusal = error_of_txn_offset_commit(refusal_in_transaction(request), version);
    auto outcome = records_of_commit(request, refusal, now);
    for (coordinator::Record& record : outcome.records) {
        record.producer_id = transaction.producer_id;
    }
    outcome.transaction = transaction;
    outcome.on_appended = [this, transaction, member = request.member_id,
                           generation = request.generation_id_or_member_epoch](
                              const auto& records, Offset at, coordinator::Now) {
        for (const coordinator::Record& record : records) {
            const auto key = *coordinator::decode_key<wire::OffsetCommitKey>(record.key);
            const auto value = *coordinator::decode_value<wire::OffsetCommitValue>(*record.value);
            trace_->offset_pending({key.group, {key.topic, key.partition}, at}, value.offset,
                                   {key.group, member, generation},
                                   {transaction.producer_id, transaction.producer_epoch});
            at = next(at);
        }
    };
    return outcome;
}

void GroupShard::replay_offset(const wire::OffsetCommitKey& key, const coordinator::Record& record,
                               Offset at, Offset committed) {
    auto value = record.value ? coordinator::decode_value<wire::OffsetCommitValue>(*record.value)
                              : std::nullopt;
    const bool is_pending =
        record.producer_id && config_.bug != PlantedBug::kOffsetsOutsideTransaction;
    if (value && is_pending) {
        return pending_.add(*record.producer_id, key, CommittedOffset{std::move(*value), at});
    }
    if (!value) pending_.remove(key);
    offsets_.replay(key, std::move(value), at, committed);
}

void GroupShard::end_transaction(const wire::EndTransactionMarker& marker, Offset at,
                                 Offset committed) {
    const bool commits = marker.result == wire::TransactionResult::kCommit;
    for (auto& [group, offsets] : pending_.take(marker.producer_id)) {
        for (auto& [partition, offset] : offsets) {
            if (commits) offsets_.commit(group, partition, std::move(offset), at, committed);
        }
        trace_->pending_offsets_decided(group, marker, at);
    }
}

}  // namespace assize::model::group
