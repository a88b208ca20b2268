#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/log/disk_files.h"
#include "model/log/leader_epoch_cache.h"
#include "model/log/log_config.h"
#include "model/log/log_folder.h"
#include "model/log/log_segment.h"
#include "model/log/producer_snapshots.h"
#include "model/log/producer_states.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/fiber.h"

namespace assize::model::log {

/// The state of a log as read from its files, after they were repaired.
struct LoadedLog {
    bool created = false;  // It is new and empty: there were no segments.
    LogSegments segments = {};
    LeaderEpochCache epochs = {};
    bool epochs_durable = true;  // Whether the file on disk equals `epochs`.
    ProducerStates producers = {};

    Offset log_start{0};
    Offset log_end{0};
    Offset high_watermark{0};
    Offset recovery_point{0};

    std::int64_t segments_scanned = 0;
    std::int64_t bytes_cut = 0;
    std::int64_t segments_cut = 0;
};

/// Loads the files of one log, and repairs them after a crash or a power loss.
/// Source: LogLoader. Departs: see PartitionLog.
class LogLoader {
public:
    /// Requires: all outlive this.
    LogLoader(LogFolder& folder, ProducerSnapshots& snapshots, const PartitionLogOptions& options)
        : folder_(folder), snapshots_(snapshots), options_(options) {}

    /// Requires: the folder exists; it is called once.
    DiskResult<LoadedLog> load(sim::Fiber& fiber);

private:
    DiskResult<void> load_files(sim::Fiber& fiber);
    DiskResult<void> load_epochs(sim::Fiber& fiber);
    DiskResult<void> create(sim::Fiber& fiber);

    DiskResult<void> recover(sim::Fiber& fiber);
    std::size_t first_to_recover() const;
    DiskResult<void> recover_from(sim::Fiber& fiber, std::size_t first);
    DiskResult<bool> recover_segment(sim::Fiber& fiber, LogSegment& segment);
    void skip_to(Offset offset);
    bool is_sound(const wire::RecordBatchView& batch) const;
    DiskResult<void> learn_from(sim::Fiber& fiber, const wire::RecordBatchView& batch,
                                std::int64_t position, LogSegment& segment);
    DiskResult<void> cut_segments_from(sim::Fiber& fiber, std::size_t index);
    DiskResult<void> start_over(sim::Fiber& fiber);

    DiskResult<void> load_producers(sim::Fiber& fiber);
    bool are_producers_in_snapshot() const;
    DiskResult<void> rebuild_producers(sim::Fiber& fiber);
    DiskResult<void> trim_epochs(sim::Fiber& fiber, bool trusted);
    LogSegment& active() const { return *log_.segments.back(); }

    LogFolder& folder_;
    ProducerSnapshots& snapshots_;
    const PartitionLogOptions& options_;
    LoadedLog log_;
    std::vector<EpochStart> epochs_of_file_;
};

}  // namespace assize::model::log
