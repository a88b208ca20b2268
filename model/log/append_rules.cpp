#include "model/log/append_rules.h"

#include <algorithm>
#include <limits>

namespace assize::model::log {
namespace {

using wire::ErrorCode;
using wire::RecordBatchView;
using Verdict = sim::Result<void, ErrorCode>;

BatchSummary summary_of(const RecordBatchView& batch, std::size_t at) {
    return {.base_offset = batch.base_offset(),
            .last_offset = batch.last_offset(),
            .max_timestamp_ms = batch.max_timestamp_ms(),
            .at = at,
            .size = batch.size_bytes()};
}

Verdict check_raft_batch(const RecordBatchView& batch, Offset expected,
                         const StampingRules& rules) {
    if (batch.base_offset() != expected) return sim::Failure(ErrorCode::kOffsetOutOfRange);
    if (batch.leader_epoch() != rules.epoch) return sim::Failure(ErrorCode::kInvalidRecord);
    return {};
}

}  // namespace

void IncomingBatches::clear() {
    views.clear();
    summaries.clear();
    checksums.clear();
    bytes = 0;
}

void IncomingBatches::add(const RecordBatchView& batch) {
    views.push_back(batch);
    summaries.push_back(summary_of(batch, bytes));
    checksums.push_back(batch.crc());
    bytes += batch.size_bytes();
}

std::int64_t IncomingBatches::max_timestamp_ms() const {
    std::int64_t largest = -1;
    for (const BatchSummary& batch : summaries) {
        largest = std::max(largest, batch.max_timestamp_ms);
    }
    return largest;
}

Verdict split_batches(std::span<const std::byte> records, PartialTail tail, IncomingBatches& into) {
    into.clear();
    while (into.bytes < records.size()) {
        const auto batch = wire::first_batch(records.subspan(into.bytes));
        if (!batch) {
            if (batch.error() == wire::BatchError::kPartial && tail == PartialTail::kDrop) break;
            const bool old = batch.error() == wire::BatchError::kBadMagic;
            return sim::Failure(old ? ErrorCode::kInvalidRecord : ErrorCode::kCorruptMessage);
        }
        const bool sound = batch->base_offset() >= Offset(0) && batch->last_offset_delta() >= 0 &&
                           batch->last_offset() >= batch->base_offset() &&
                           batch->last_offset() != Offset(std::numeric_limits<std::int64_t>::max());
        if (!sound || !wire::check_crc(*batch)) return sim::Failure(ErrorCode::kCorruptMessage);
        into.add(*batch);
    }
    return {};
}

void stamp(std::span<std::byte> batch, const StampingRules& rules, Offset offset,
           std::int64_t max_timestamp_ms) {
    wire::set_base_offset(batch, offset);
    wire::set_leader_epoch(batch, rules.epoch);
    if (rules.config.message_timestamp_type == TimestampPolicy::kLogAppendTime) {
        wire::set_max_timestamp(batch, wire::TimestampType::kLogAppendTime, rules.now_ms);
    } else {
        wire::set_max_timestamp(batch, wire::TimestampType::kCreateTime, max_timestamp_ms);
    }
}

Verdict check_and_stamp(std::span<std::byte> records, const StampingRules& rules,
                        IncomingBatches& batches) {
    Offset offset = rules.next_offset;
    for (std::size_t i = 0; i < batches.views.size(); ++i) {
        const RecordBatchView& batch = batches.views[i];
        const std::int64_t batch_bytes = static_cast<std::int64_t>(batch.size_bytes());
        if (batch_bytes > rules.config.max_message_bytes) {
            return sim::Failure(ErrorCode::kMessageTooLarge);
        }
        const auto bytes = records.subspan(batches.summaries[i].at, batches.summaries[i].size);
        if (rules.origin == AppendOrigin::kRaftLeader) {
            TRY(check_raft_batch(batch, offset, rules));
        } else {
            stamp(bytes, rules, offset, batch.max_timestamp_ms());
        }
        batches.summaries[i] = summary_of(batch, batches.summaries[i].at);
        offset = batch.next_offset();
    }
    return {};
}

Verdict check_order(const IncomingBatches& batches, Offset next_offset) {
    for (const BatchSummary& batch : batches.summaries) {
        if (batch.base_offset < next_offset) return sim::Failure(ErrorCode::kOffsetOutOfRange);
        next_offset = next(batch.last_offset);
    }
    return {};
}

}  // namespace assize::model::log
