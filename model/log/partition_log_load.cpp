#include <utility>

#include "model/facts/log.h"
#include "model/log/append_rules.h"
#include "model/log/partition_log.h"
#include "model/log/recovery/checkpoint_files.h"
#include "model/log/recovery/log_loader.h"

namespace assize::model::log {

DiskResult<void> PartitionLog::load(sim::Fiber& fiber, const PartitionLogOptions& options) {
    TRY(folder_.disk().create_directory(fiber, path()));
    TRY(load_topic_id(fiber));
    auto loaded = TRY(LogLoader(folder_, snapshots_, options).load(fiber));
    adopt(loaded);
    last_flushed_ = fiber.now();
    if (loaded.created) {
        emit_created();
        emit_producers();
        return {};
    }
    emit_loaded(options, loaded);
    emit_producers();
    emit_last_stable_offset();
    for (const auto& segment : segments_) emit_indexed(*segment);
    return {};
}

void PartitionLog::adopt(LoadedLog& loaded) {
    segments_ = std::move(loaded.segments);
    epochs_ = std::move(loaded.epochs);
    epochs_durable_ = loaded.epochs_durable;
    producers_ = std::move(loaded.producers);
    if (config_.bug == PlantedBug::kProducerStateNotReloaded) producers_.clear();
    log_start_offset_ = loaded.log_start;
    log_end_offset_ = loaded.log_end;
    high_watermark_ = loaded.high_watermark;
    recovery_point_ = loaded.recovery_point;
}

void PartitionLog::emit_created() {
    emit_change(LogCreated{.broker = directory_.broker().value(),
                           .topic_id = topic_id_text_,
                           .log_start = log_start_offset_.value(),
                           .path = path()},
                log_start_offset_, log_end_offset_);
}

void PartitionLog::emit_loaded(const PartitionLogOptions& options, const LoadedLog& loaded) {
    emit_change(LogLoaded{.broker = directory_.broker().value(),
                          .topic_id = topic_id_text_,
                          .path = path(),
                          .log_start = log_start_offset_.value(),
                          .log_end = log_end_offset_.value(),
                          .high_watermark = high_watermark_.value(),
                          .recovery_point = options.recovery_point.value(),
                          .clean_shutdown = options.clean_shutdown,
                          .segments_scanned = loaded.segments_scanned,
                          .bytes_cut = loaded.bytes_cut,
                          .segments_cut = loaded.segments_cut},
                log_start_offset_, log_end_offset_);
}

DiskResult<void> PartitionLog::load_topic_id(sim::Fiber& fiber) {
    sim::Disk& disk = folder_.disk();
    const std::string path = folder_.file(kPartitionMetadataFile);
    const auto text = read_text(fiber, disk, path);
    if (!text && text.error() != sim::DiskError::kNotFound) return sim::Failure(text.error());
    const auto on_disk = text ? read_partition_metadata(*text) : std::nullopt;
    if (on_disk) {
        topic_id_ = *on_disk;
        topic_id_text_ = to_string(topic_id_);
        return {};
    }
    if (topic_id_.is_zero()) return {};
    return replace_file(fiber, disk, path, write_partition_metadata(topic_id_),
                        Durability::kSynced);
}

}  // namespace assize::model::log
