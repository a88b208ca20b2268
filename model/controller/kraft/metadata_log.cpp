#include "model/controller/kraft/metadata_log.h"

#include <algorithm>
#include <utility>

#include "model/controller/kraft/subjects.h"
#include "model/events/log.h"
#include "model/log/wall_clock.h"
#include "model/planted_bug_list.h"

namespace assize::model::kraft {

namespace {

log::LogConfig config_of(const RaftOptions& options) {
    log::LogConfig config;
    config.segment_bytes = options.segment_bytes;
    config.max_message_bytes = options.batch_bytes_max;
    config.retention_ms = sim::Duration::nanoseconds(-1);
    config.retention_bytes = -1;
    if (options.bug == PlantedBug::kMetadataNotFlushed) config.bug = options.bug;
    return config;
}

}  // namespace

MetadataLog::Result<std::unique_ptr<MetadataLog>> MetadataLog::open(sim::Fiber& fiber,
                                                                    log::LogDirectory& directory,
                                                                    const RaftOptions& options) {
    const std::string folder = directory.path() + "/" + to_string(metadata_partition());
    TRY(directory.checked(directory.disk().create_directory(fiber, folder), "create " + folder));
    auto snapshots = TRY(SnapshotStore::open(fiber, directory, folder));
    const auto earliest = snapshots.earliest();
    auto log =
        TRY(log::PartitionLog::open(fiber, directory,
                                    {.partition = metadata_partition(),
                                     .topic_id = kMetadataTopicId,
                                     .config = config_of(options),
                                     .log_start_offset = earliest ? earliest->offset : Offset(0),
                                     .high_watermark = earliest ? earliest->offset : Offset(0)}));
    // Source: Kafka, UnifiedLog.initializeTopicId.
    if (log->topic_id() != kMetadataTopicId) {
        return sim::Failure(directory.fail(sim::DiskError::kIo, "read the topic id in " + folder));
    }
    std::unique_ptr<MetadataLog> metadata(new MetadataLog(std::move(log), std::move(snapshots)));
    // For a snapshot that was fetched completely, but before the log was truncated for it.
    TRY(metadata->truncate_to_latest_snapshot(fiber));
    TRY(metadata->join_start_to_snapshot(fiber));
    return metadata;
}

MetadataLog::Result<void> MetadataLog::join_start_to_snapshot(sim::Fiber& fiber) {
    if (start() == Offset(0)) return {};
    for (const auto& [id, size] : snapshots_.sizes()) {
        if (id.offset < start()) continue;
        const LogPosition first = id;
        update_high_watermark(first.offset);
        TRY(begin_at(fiber, first));
        return snapshots_.remove_below(fiber, start());
    }
    return sim::Failure(
        log_->directory().fail(sim::DiskError::kIo, "find a snapshot at log start"));
}

LeaderEpoch MetadataLog::last_epoch() const {
    if (const auto latest = log_->latest_epoch()) return *latest;
    const auto snapshot = snapshots_.latest();
    return snapshot && snapshot->offset == start() ? snapshot->epoch : LeaderEpoch(0);
}

LogPosition MetadataLog::end_of_epoch(LeaderEpoch epoch) const {
    const auto found = log_->end_offset_for(epoch);
    if (!found) return {.epoch = last_epoch(), .offset = end()};
    const auto snapshot = snapshots_.earliest();
    if (snapshot && found->end == snapshot->offset && found->epoch == epoch) return *snapshot;
    return {.epoch = found->epoch, .offset = found->end};
}

OffsetValidity MetadataLog::validate(Offset fetch_offset, LeaderEpoch last_fetched_epoch) const {
    if (start() == Offset(0) && fetch_offset == Offset(0)) return ValidOffset{};
    if (const auto earliest = snapshots_.earliest()) {
        const bool before_start = fetch_offset < start();
        const bool other_history = fetch_offset == start() && last_fetched_epoch != earliest->epoch;
        if (before_start || other_history || last_fetched_epoch < earliest->epoch) {
            return NeedsSnapshot{*snapshots_.latest()};
        }
    }
    const LogPosition own = end_of_epoch(last_fetched_epoch);
    if (own.epoch != last_fetched_epoch || own.offset < fetch_offset) return DivergingOffset{own};
    return ValidOffset{};
}

MetadataLog::Result<void> MetadataLog::append_as_leader(sim::Fiber& fiber,
                                                        std::span<const std::byte> batches,
                                                        LeaderEpoch epoch) {
    TRY(log_->append_as_leader(fiber, batches, epoch, log::AppendOrigin::kRaftLeader));
    return {};
}

MetadataLog::Result<void> MetadataLog::append_as_follower(sim::Fiber& fiber,
                                                          std::span<const std::byte> batches) {
    TRY(log_->append_as_follower(fiber, batches));
    return {};
}

MetadataLog::Result<void> MetadataLog::flush(sim::Fiber& fiber) {
    if (log_->config().bug == PlantedBug::kMetadataNotFlushed) return {};
    return log_->flush(fiber);
}

MetadataLog::Result<wire::Bytes> MetadataLog::read(sim::Fiber& fiber, Offset from,
                                                   std::int32_t bytes_max) {
    auto data = TRY(log_->read(
        fiber, {.from = from, .max_bytes = bytes_max, .isolation = log::FetchIsolation::kLogEnd}));
    return std::move(data.records);
}

Offset MetadataLog::truncation_point(const LogPosition& diverging) const {
    if (diverging.epoch == LeaderEpoch(0)) return std::min(diverging.offset, end());
    const LogPosition own = end_of_epoch(diverging.epoch);
    if (own.epoch != diverging.epoch) return own.offset;
    return std::min(own.offset, diverging.offset);
}

MetadataLog::Result<void> MetadataLog::truncate_to(sim::Fiber& fiber, Offset end) {
    TRY(log_->truncate_to(fiber, end));
    return {};
}

MetadataLog::Result<bool> MetadataLog::truncate_to_latest_snapshot(sim::Fiber& fiber) {
    const auto latest = snapshots_.latest();
    if (!latest) return false;
    const bool beyond =
        latest->epoch > last_epoch() || (latest->epoch == last_epoch() && latest->offset > end());
    if (!beyond) return false;
    TRY(log_->truncate_fully_and_start_at(fiber, latest->offset));
    update_high_watermark(latest->offset);
    TRY(snapshots_.remove_below(fiber, latest->offset));
    return true;
}

void MetadataLog::update_high_watermark(Offset high_watermark) {
    log_->maybe_increment_high_watermark(high_watermark);
}

MetadataLog::Result<void> MetadataLog::apply_retention(sim::Fiber& fiber,
                                                       const SnapshotRetention& retention) {
    while (snapshots_.sizes().size() >= 2) {
        const auto oldest = snapshots_.sizes().begin();
        const LogPosition next = std::next(oldest)->first;
        const bool too_large =
            retention.bytes >= 0 && log_->size_bytes() + snapshots_.total_bytes() > retention.bytes;
        if (!too_large) {
            const auto expired = TRY(is_expired(fiber, oldest->first, retention));
            if (!expired) return {};
        }
        const auto moved = TRY(begin_at(fiber, next));
        if (!moved) return {};
    }
    return {};
}

MetadataLog::Result<bool> MetadataLog::begin_at(sim::Fiber& fiber, const LogPosition& snapshot) {
    if (snapshot.offset <= start() || snapshot.offset > log_->high_watermark()) return false;
    TRY(log_->maybe_increment_log_start_offset(fiber, snapshot.offset, LogStartReason::kSnapshot));
    TRY(log_->delete_old_segments(fiber));
    TRY(snapshots_.remove_below(fiber, snapshot.offset));
    return true;
}

MetadataLog::Result<bool> MetadataLog::is_expired(sim::Fiber& fiber, const LogPosition& snapshot,
                                                  const SnapshotRetention& retention) {
    if (retention.age < sim::Duration::zero()) return false;
    const auto file = TRY(snapshots_.read(fiber, snapshot));
    const auto contents = decode_snapshot(snapshot, file.span());
    if (!contents) return false;
    const std::int64_t now_ms = log::wall_ms(fiber);
    const auto age =
        sim::Duration::milliseconds(now_ms - contents->last_contained_log_timestamp_ms);
    return age > retention.age;
}

}  // namespace assize::model::kraft
