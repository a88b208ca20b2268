#include "model/coordinator/shard_log.h"

#include <algorithm>
#include <limits>
#include <span>

#include "model/delay.h"
#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "model/planted_bug_list.h"
#include "model/wire/record_batch_builder.h"
#include "model/wire/record_batch_view.h"

namespace assize::model::coordinator {

using wire::ErrorCode;

namespace {

constexpr std::int32_t kReadBytes = 5 << 20;  // offsets.load.buffer.size
constexpr std::int64_t kMaxOffset = std::numeric_limits<std::int64_t>::max();

/// Returns false if the batch cannot be decoded.
bool take_batch(const wire::RecordBatchView& batch, const ShardLog::Reader& reader) {
    if (batch.is_control()) {
        const auto marker = wire::end_transaction_marker(batch);
        if (marker) reader.take_marker(*marker, batch.base_offset());
        return true;
    }
    const auto producer = batch.is_transactional() ? batch.producer_id() : std::nullopt;
    const auto visited = wire::for_each_record(batch, [&](const wire::RecordView& record) {
        if (!record.key) return;  // Not a record of a coordinator: Kafka ignores it, too.
        reader.take_record(
            {.key = wire::Bytes::copy_of(*record.key),
             .value =
                 record.value ? std::optional(wire::Bytes::copy_of(*record.value)) : std::nullopt,
             .producer_id = producer},
            record.offset);
    });
    return visited.has_value();
}

}  // namespace

// The high watermark of a new leader is outdated until its followers fetch: readers do not see the
// last records of the previous leader. Kafka 4.4.0 has the same behaviour.
Offset ShardLog::committed() const {
    if (bug_ == PlantedBug::kOffsetsBeforeReplicated) return Offset(kMaxOffset);
    // A replica that has become a follower adopts the lower high watermark of its new leader, maybe
    // before the coordinator resigns. The coordinator does not go back with it.
    // Source: Kafka, SnapshottableCoordinator.updateLastCommittedOffset.
    const Offset committed =
        std::max(acknowledged_, partition_->visible_end(log::FetchIsolation::kHighWatermark));
    // Source: Kafka 3.9, GroupMetadataManager.doLoadGroupsAndOffsets.
    if (release_ == config::Release::k3_9) return std::max(committed, loaded_.end);
    const bool is_missed = bug_ == PlantedBug::kMissedHighWatermark && committed <= loaded_.end;
    return is_missed ? std::min(committed, loaded_.committed) : committed;
}

ShardLog::Result<Offset> ShardLog::read_all(sim::Fiber& fiber, const Reader& reader) {
    const std::shared_ptr<log::PartitionLog> log = partition_->log();
    if (!log) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
    Offset next = log->log_start_offset();
    while (reader.is_wanted() && next < log->log_end_offset()) {
        const auto read = TRY(log->read(
            fiber,
            {.from = next, .max_bytes = kReadBytes, .isolation = log::FetchIsolation::kLogEnd}));
        delay_at(fiber, DelayPoint::kCoordinatorReplay);
        std::span<const std::byte> rest = read.records.span();
        const Offset before = next;
        const bool is_ignored = bug_ == PlantedBug::kGroupsLoadedFromFirstRead &&
                                before > log->log_start_offset() &&
                                partition_->partition().topic == metadata::kOffsetsTopic;
        while (!rest.empty()) {
            const auto batch = wire::first_batch(rest);
            if (!batch) break;  // An incomplete batch at the end.
            if (!is_ignored && !take_batch(*batch, reader)) {
                return sim::Failure(ErrorCode::kCorruptMessage);
            }
            next = batch->next_offset();
            rest = rest.subspan(batch->size_bytes());
        }
        if (next == before) return sim::Failure(ErrorCode::kCorruptMessage);
    }
    if (next > log->log_start_offset()) last_written_ = next - RecordCount(1);
    loaded_ = {.end = next, .committed = committed()};
    return next;
}

ShardLog::Result<ShardLog::Appended> ShardLog::append(
    sim::Fiber& fiber, const std::vector<CoordinatorRecord>& records, Now now,
    const std::optional<WriteTransaction>& transaction, const log::OnWritten& on_written) {
    wire::BatchOptions options;
    log::TransactionContext terms;
    if (transaction) {
        options.producer = wire::ProducerStamp{transaction->producer_id,
                                               transaction->producer_epoch, std::nullopt};
        options.transactional = true;
        terms.guard = transaction->guard;
    }
    wire::RecordBatchBuilder batch(options);
    for (const CoordinatorRecord& record : records) {
        batch.append(now.wall_ms, record.key.span(),
                     record.value ? std::optional(record.value->span()) : std::nullopt);
    }
    return append_batch(fiber, batch.build(), terms, on_written);
}

ShardLog::Result<ShardLog::Appended> ShardLog::append_marker(
    sim::Fiber& fiber, const wire::EndTransactionMarker& marker, std::int8_t transaction_version,
    Now now, const log::OnWritten& on_written) {
    return append_batch(fiber, wire::end_transaction_batch({.timestamp_ms = now.wall_ms}, marker),
                        {.transaction_version = transaction_version}, on_written);
}

ShardLog::Result<ShardLog::Appended> ShardLog::append_batch(sim::Fiber& fiber,
                                                            const std::vector<std::byte>& batch,
                                                            const log::TransactionContext& terms,
                                                            const log::OnWritten& on_written) {
    const auto note = [&](Offset first) {
        last_written_ = first + RecordCount(wire::first_batch(batch)->last_offset_delta());
        on_written(first);
    };
    // The group coordinator of Kafka 4 appends with acks=1 and then waits for the high watermark,
    // so a small ISR delays its records but does not reject them.
    // Source: Kafka, CoordinatorPartitionWriter.append.
    const bool ignores_isr =
        release_ != config::Release::k3_9 && partition().topic == metadata::kOffsetsTopic;
    const auto acks =
        ignores_isr ? replication::RequiredAcks::kLeader : replication::RequiredAcks::kAll;
    const auto appended = partition_->append(fiber, batch, acks, log::AppendOrigin::kCoordinator,
                                             terms, std::ref(note));
    if (!appended) return sim::Failure(appended.error().code);
    return *appended;
}

ShardLog::Result<void> ShardLog::wait_until_committed(sim::Fiber& fiber, const Appended& appended,
                                                      sim::Deadline deadline) {
    if (bug_ == PlantedBug::kOffsetsBeforeReplicated) return {};
    TRY(partition_->wait_until_committed(fiber, appended, deadline));
    acknowledged_ = committed();
    return {};
}

ShardLog::Result<void> ShardLog::wait_for_earlier(sim::Fiber& fiber, sim::Deadline deadline) const {
    if (!last_written_) return {};
    const Offset last = *last_written_;
    replication::WaitingFiber waiting;
    for (bool timed_out = false; committed() <= last;) {
        if (!partition_->is_leader()) return sim::Failure(ErrorCode::kNotLeaderOrFollower);
        if (timed_out) return sim::Failure(ErrorCode::kRequestTimedOut);
        if (waiting.empty()) waiting.make_watches(1);
        partition_->add_watch(waiting.watch(0), log::FetchIsolation::kHighWatermark, last);
        timed_out = waiting.wait(fiber, deadline).empty();
    }
    return {};
}

}  // namespace assize::model::coordinator
