#include <algorithm>

#include "model/events/replication.h"
#include "model/log/manager/log_manager.h"
#include "model/log/partition_log.h"
#include "model/planted_bug_list.h"
#include "model/replication/partition.h"
#include "model/wire/batch_range.h"

namespace assize::model::replication {

using wire::ErrorCode;

namespace {

/// Returns the bytes before the first batch of a later epoch. A former leader sends such batches
/// if its log is overwritten before the response is copied from it (KAFKA-18723).
std::span<const std::byte> up_to_epoch(std::span<const std::byte> records, LeaderEpoch epoch) {
    std::size_t size = 0;
    for (const wire::RecordBatchView& batch : wire::BatchRange(records)) {
        if (batch.leader_epoch() > epoch) return records.first(size);
        size += batch.size_bytes();
    }
    return records;
}

}  // namespace

bool Partition::follows_in(LeaderEpoch epoch) const {
    return role() == Role::kFollower && leader_epoch_ == epoch;
}

Partition::Result<void> Partition::append_as_follower(sim::Fiber& fiber,
                                                      const FollowerAppend& append) {
    const auto turn = turn_.lock(fiber);
    if (stopped_) return sim::Failure(*stopped_);
    if (!follows_in(append.epoch)) return sim::Failure(ErrorCode::kFencedLeaderEpoch);
    const bool takes_all = context_.config.bug == PlantedBug::kFetchNotFenced;
    const auto records =
        takes_all ? append.records.span() : up_to_epoch(append.records.span(), append.epoch);
    if (!records.empty()) {
        TRY(log_->append_as_follower(fiber, records));
        if (stopped_) return sim::Failure(*stopped_);
    }
    // The high watermark may decrease: a new leader may not know yet what was committed.
    const Offset before = log_->high_watermark();
    if (append.high_watermark != before) {
        const Offset now = log_->update_high_watermark(append.high_watermark);
        if (now > before) wake_readers();
    }
    if (append.log_start > log_->log_start_offset() && append.log_start <= log_->high_watermark()) {
        TRY(log_->maybe_increment_log_start_offset(fiber, append.log_start,
                                                   LogStartReason::kLeader));
    }
    return {};
}

Partition::Result<void> Partition::truncate_as_follower(sim::Fiber& fiber, LeaderEpoch epoch,
                                                        Offset to, TruncationCause cause) {
    const auto turn = turn_.lock(fiber);
    if (stopped_) return sim::Failure(*stopped_);
    if (!follows_in(epoch)) return sim::Failure(ErrorCode::kFencedLeaderEpoch);
    const bool begins_anew = cause == TruncationCause::kLeaderStartsAfter;
    if (begins_anew || to < log_->log_end_offset()) {
        emit(TruncationDecided{.broker = context_.broker,
                               .topic_id = topic_id_text_,
                               .leader_epoch = epoch,
                               .to = to,
                               .log_end = log_->log_end_offset(),
                               .high_watermark = log_->high_watermark(),
                               .cause = to_string(cause)},
             sim::Changed::kNo, std::min(to, log_->log_end_offset()),
             std::max(to, log_->log_end_offset()));
    }
    if (begins_anew) {
        return context_.logs.truncate_fully_and_start_at(fiber, *log_, to);
    }
    TRY(context_.logs.truncate_to(fiber, *log_, to));
    return {};
}

}  // namespace assize::model::replication
