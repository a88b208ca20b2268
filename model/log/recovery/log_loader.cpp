#include "model/log/recovery/log_loader.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "model/log/recovery/checkpoint_files.h"
#include "model/planted_bug_list.h"
#include "sim/stable_sort.h"

namespace assize::model::log {

namespace {

constexpr std::size_t kOffsetDigits = 20;

/// Returns the base offset in the name of a segment's file.
std::optional<Offset> base_of_file(std::string_view name) {
    return offset_of_file_name(name.substr(0, kOffsetDigits), "");
}

bool concerns_segment(std::string_view name) {
    return std::ranges::any_of(LogSegment::kSuffixes, [&](std::string_view suffix) {
        return offset_of_file_name(name, suffix).has_value();
    });
}

class SwapSettlement {
public:
    SwapSettlement(LogFolder& folder, const std::vector<std::string>& names)
        : folder_(folder), names_(names) {}

    DiskResult<void> settle(sim::Fiber& fiber) {
        TRY(undo_incomplete(fiber));
        for (const std::string& name : swaps_) {
            if (!name.ends_with(".log.swap")) continue;
            TRY(delete_replaced(fiber, *base_of_file(name)));
        }
        // The .log file is renamed first. While it is a .swap file, a restart deletes the segments
        // that it replaces, and would take its indexes for theirs.
        sim::stable_partition(swaps_,
                              [](const std::string& name) { return name.ends_with(".log.swap"); });
        for (const std::string& name : swaps_) {
            const std::string kept = name.substr(0, name.size() - LogSegment::kSwapSuffix.size());
            TRY(folder_.disk().rename(fiber, folder_.file(name), folder_.file(kept)));
        }
        return folder_.sync(fiber);
    }

private:
    /// Deletes all `.cleaned` files, and the `.swap` files of a segment that still had some.
    DiskResult<void> undo_incomplete(sim::Fiber& fiber) {
        std::optional<Offset> first_cleaned;
        for (const std::string& name : names_) {
            const auto base = base_of_file(name);
            if (!base || !name.ends_with(LogSegment::kCleanedSuffix)) continue;
            first_cleaned = std::min(first_cleaned.value_or(*base), *base);
        }
        for (const std::string& name : names_) {
            const auto base = base_of_file(name);
            const bool is_swap = base && name.ends_with(LogSegment::kSwapSuffix);
            const bool is_complete = is_swap && (!first_cleaned || *base < *first_cleaned);
            if (is_complete) swaps_.push_back(name);
            if (is_complete || (!is_swap && !name.ends_with(LogSegment::kCleanedSuffix))) continue;
            auto gone = folder_.disk().unlink(fiber, folder_.file(name));
            if (!gone) return gone;
        }
        return {};
    }

    /// Deletes the segments that begin within a cleaned one, which replaced them. Replaced segments
    /// of which no record was left may stay: they are cleaned again.
    DiskResult<void> delete_replaced(sim::Fiber& fiber, Offset base) {
        auto cleaned = TRY(LogSegment::open(fiber, folder_.disk(), folder_.path(), base,
                                            std::string(LogSegment::kSwapSuffix)));
        const auto end = TRY(cleaned->read_end(fiber));
        const Offset replaced_end = std::max(end.value_or(base), next(base));
        for (const std::string& name : names_) {
            if (!concerns_segment(name)) continue;
            const Offset at = *base_of_file(name);
            if (at < base || at >= replaced_end) continue;
            TRY(folder_.disk().unlink(fiber, folder_.file(name)));
        }
        return {};
    }

    LogFolder& folder_;
    const std::vector<std::string>& names_;
    std::vector<std::string> swaps_;
};

/// Finishes or undoes the replacement of segments by a cleaned one that a crash interrupted, and
/// returns the names of the files that are left in the folder.
///
/// A cleaned segment is first written to `.cleaned` files, which recovery deletes. It is complete
/// once all of them are renamed to `.swap`: then the segments that it replaces are deleted, and it
/// takes their place.
/// Source: LogLoader.load, LocalLog.replaceSegments; docs/internals/rules.md#compaction.
DiskResult<std::vector<std::string>> settle_swaps(sim::Fiber& fiber, LogFolder& folder) {
    auto names = folder.disk().list(fiber, folder.path());
    if (!names) return names;
    const bool any = std::ranges::any_of(*names, [](const std::string& name) {
        return name.ends_with(LogSegment::kCleanedSuffix) ||
               name.ends_with(LogSegment::kSwapSuffix);
    });
    if (!any) return names;
    TRY(SwapSettlement(folder, *names).settle(fiber));
    return folder.disk().list(fiber, folder.path());
}

/// Returns true for files that an interrupted operation or a delayed deletion has left.
bool is_leftover(std::string_view name) {
    return name.ends_with(LogSegment::kDeletedSuffix) || name.ends_with(".tmp");
}

std::optional<Offset> base_in_index_name(std::string_view name) {
    for (const std::string_view suffix : LogSegment::kSuffixes) {
        if (const auto base = offset_of_file_name(name, suffix)) return base;
    }
    return std::nullopt;
}

}  // namespace

DiskResult<LoadedLog> LogLoader::load(sim::Fiber& fiber) {
    TRY(load_files(fiber));
    log_.created = log_.segments.empty();
    if (log_.created) TRY(create(fiber));
    // As in Kafka, deleted records come back after a crash, unless their segments are gone or the
    // log start was checkpointed.
    log_.log_start = std::max(options_.log_start_offset, log_.segments.front()->base());
    log_.high_watermark = options_.high_watermark;  // As a hint, for recovery.
    log_.recovery_point = options_.recovery_point;
    TRY(recover(fiber));
    if (log_.log_end < log_.log_start) TRY(start_over(fiber));
    const bool trusted = options_.clean_shutdown && log_.segments_scanned == 0;
    log_.recovery_point = trusted ? log_.log_end : std::min(log_.recovery_point, log_.log_end);
    log_.high_watermark = std::clamp(options_.high_watermark, log_.log_start, log_.log_end);
    TRY(load_producers(fiber));
    TRY(trim_epochs(fiber, trusted));
    TRY(active().prepare_to_append(fiber));
    return std::move(log_);
}

DiskResult<void> LogLoader::create(sim::Fiber& fiber) {
    auto segment = TRY(folder_.open_segment(fiber, options_.log_start_offset, options_.config));
    log_.segments.push_back(std::move(segment));
    return snapshots_.drop_above(fiber, Offset(-1));
}

DiskResult<void> LogLoader::trim_epochs(sim::Fiber& fiber, bool trusted) {
    const bool cut_end = log_.epochs.truncate_from_end(log_.log_end);
    const bool cut_start = log_.epochs.truncate_from_start(log_.log_start);
    log_.epochs_durable = trusted && !cut_end && !cut_start;
    if (!cut_end && !cut_start) return {};
    TRY(folder_.write_epochs(fiber, log_.epochs));
    log_.epochs_durable = true;
    return {};
}

// --- Files ---------------------------------------------------------------------------------

DiskResult<void> LogLoader::load_files(sim::Fiber& fiber) {
    const auto names = TRY(settle_swaps(fiber, folder_));
    std::set<Offset> bases;
    for (const std::string& name : names) {
        if (const auto base = offset_of_file_name(name, ".log")) bases.insert(*base);
        if (const auto offset = offset_of_file_name(name, ".snapshot")) snapshots_.add(*offset);
    }
    bool has_leftovers = false;
    for (const std::string& name : names) {
        const auto base = base_in_index_name(name);
        const bool orphan = base && !bases.contains(*base);
        if (!orphan && !is_leftover(name)) continue;
        TRY(folder_.disk().unlink(fiber, folder_.file(name)));
        has_leftovers = true;
    }
    // A process that was killed within a truncation did not sync it: a power failure would bring
    // segments back that are gone by now.
    if (has_leftovers) TRY(folder_.sync(fiber));
    for (const Offset base : bases) {
        auto segment = TRY(folder_.open_segment(fiber, base, options_.config));
        log_.segments.push_back(std::move(segment));
    }
    return load_epochs(fiber);
}

DiskResult<void> LogLoader::load_epochs(sim::Fiber& fiber) {
    const auto text = read_text(fiber, folder_.disk(), folder_.file(kLeaderEpochFile));
    if (!text && text.error() != sim::DiskError::kNotFound) return sim::Failure(text.error());
    auto epochs = text ? read_epochs(*text) : std::nullopt;
    if (!epochs) return {};
    epochs_of_file_ = *std::move(epochs);
    for (const EpochStart& entry : epochs_of_file_) log_.epochs.assign(entry.epoch, entry.start);
    return {};
}

// --- Recovery ------------------------------------------------------------------------------

/// Finds the log end.
DiskResult<void> LogLoader::recover(sim::Fiber& fiber) {
    const std::size_t first = first_to_recover();
    if (first < log_.segments.size()) return recover_from(fiber, first);
    const auto end = TRY(active().read_end(fiber));
    if (!end) return recover_from(fiber, log_.segments.size() - 1);
    log_.log_end = *end;
    return {};
}

/// Returns the index of the first segment whose batches are to be checked: the one with the
/// recovery point, unless the shutdown was clean; an earlier one without valid indexes; the very
/// first one if the leader epochs are not known. Returns the number of segments if none is to be
/// checked.
std::size_t LogLoader::first_to_recover() const {
    const LogSegments& segments = log_.segments;
    const bool any_records = segments.size() > 1 || !active().empty();
    if (log_.epochs.empty() && any_records) return 0;
    const std::size_t first = options_.clean_shutdown
                                  ? segments.size()
                                  : index_of_segment(segments, options_.recovery_point);
    for (std::size_t i = 0; i < first; ++i) {
        if (segments[i]->needs_rebuild()) return i;
    }
    return first;
}

DiskResult<void> LogLoader::recover_from(sim::Fiber& fiber, std::size_t first) {
    log_.log_end = log_.segments[first]->base();
    log_.epochs.truncate_from_end(log_.log_end);
    TRY(rebuild_producers(fiber));
    for (std::size_t i = first; i < log_.segments.size(); ++i) {
        const Offset base = log_.segments[i]->base();
        // There is a gap before this segment. Compaction leaves gaps only below the recovery point;
        // above it, records were lost.
        // Without a recovery point, we keep the gaps of a compacted log, as Kafka always does. The
        // new recovery point makes the next recovery keep them too.
        const bool has_gap = base > log_.log_end;
        if (has_gap && options_.is_recovery_point_lost && options_.config.cleanup_compact)
            log_.recovery_point = base;
        const bool lost = has_gap && base > log_.recovery_point;
        if (lost || base < log_.log_end) return cut_segments_from(fiber, i);
        skip_to(base);
        const auto whole = TRY(recover_segment(fiber, *log_.segments[i]));
        if (!whole) return cut_segments_from(fiber, i + 1);
    }
    return {};
}

/// Checks every batch of a segment, and rebuilds indexes, epochs and producers from them. Truncates
/// it at the first invalid batch. Returns true if there was none.
DiskResult<bool> LogLoader::recover_segment(sim::Fiber& fiber, LogSegment& segment) {
    ++log_.segments_scanned;
    const std::int64_t size_before = segment.size();
    TRY(segment.begin_rebuild(fiber));
    const bool drops_half = options_.config.bug == PlantedBug::kRecoveryDropsHalf;
    const std::int64_t end = drops_half ? size_before / 2 : size_before;
    auto scanner = segment.scan({.begin = 0, .end = end}, kRecoveryChunk);
    while (true) {
        const auto next = TRY(scanner.next(fiber));
        if (!next || !is_sound(*next)) break;
        TRY(learn_from(fiber, *next, scanner.position(), segment));
    }
    TRY(segment.end_rebuild(fiber, scanner.position()));
    log_.bytes_cut += size_before - segment.size();
    return segment.size() == size_before;
}

/// Skips offsets whose records were compacted away. Epochs that began there are known from the file
/// only.
void LogLoader::skip_to(Offset offset) {
    if (offset == log_.log_end) return;
    for (const EpochStart& known : epochs_of_file_) {
        if (known.start < log_.log_end || known.start >= offset) continue;
        log_.epochs.assign(known.epoch, known.start);
    }
    log_.log_end = offset;
}

/// Returns true if a batch on disk can be the next one. Its checksum covers neither offset nor
/// epoch.
bool LogLoader::is_sound(const wire::RecordBatchView& batch) const {
    return batch.base_offset() >= log_.log_end && batch.last_offset_delta() >= 0 &&
           batch.next_offset() > batch.base_offset() &&
           batch.leader_epoch().value_or(LeaderEpoch(-1)) >=
               log_.epochs.latest_epoch().value_or(LeaderEpoch(-1)) &&
           wire::check_crc(batch);
}

DiskResult<void> LogLoader::learn_from(sim::Fiber& fiber, const wire::RecordBatchView& batch,
                                       std::int64_t position, LogSegment& segment) {
    const BatchSummary summary{.base_offset = batch.base_offset(),
                               .last_offset = batch.last_offset(),
                               .max_timestamp_ms = batch.max_timestamp_ms(),
                               .at = 0,
                               .size = batch.size_bytes()};
    TRY(segment.rebuild(fiber, summary, position, options_.config.index_interval_bytes));
    skip_to(batch.base_offset());
    if (const auto epoch = batch.leader_epoch(); epoch && epoch != log_.epochs.latest_epoch()) {
        log_.epochs.assign(*epoch, batch.base_offset());
    }
    log_.log_end = batch.next_offset();
    if (const auto aborted = learn_producer(log_.producers, batch)) {
        return segment.append(fiber, *aborted);
    }
    return {};
}

DiskResult<void> LogLoader::cut_segments_from(sim::Fiber& fiber, std::size_t index) {
    while (log_.segments.size() > index) {
        log_.bytes_cut += active().size();
        ++log_.segments_cut;
        TRY(folder_.delete_segment(fiber, active(), options_.config));
        log_.segments.pop_back();
    }
    return folder_.sync(fiber);
}

/// Deletes all segments, since they end below the log start.
DiskResult<void> LogLoader::start_over(sim::Fiber& fiber) {
    TRY(cut_segments_from(fiber, 0));
    TRY(snapshots_.remove_from(fiber, Offset(0)));
    log_.epochs.clear();
    log_.producers.clear();
    log_.log_end = log_.log_start;
    auto segment = TRY(folder_.open_segment(fiber, log_.log_start, options_.config));
    log_.segments.push_back(std::move(segment));
    return folder_.sync(fiber);
}

// --- Producers -----------------------------------------------------------------------------

DiskResult<void> LogLoader::load_producers(sim::Fiber& fiber) {
    TRY(snapshots_.drop_above(fiber, log_.log_end));
    if (log_.segments_scanned == 0) {
        TRY(rebuild_producers(fiber));
    } else if (!are_producers_in_snapshot()) {
        TRY(snapshots_.take(fiber, log_.producers, log_.log_end));
    }
    // Kafka loads the snapshot of the log end, which has only the last batch of each producer. The
    // retry of an earlier one is out of order from now on.
    log_.producers.keep_last_batches();
    log_.producers.on_high_watermark(log_.high_watermark);
    return snapshots_.remove_stray(fiber, log_.segments);
}

/// Returns true if recovery has read the producers from a snapshot at the log end. It must not be
/// replaced by a file that is not durable: retention may have deleted their batches.
/// Source: Kafka, ProducerStateManager.takeSnapshot.
bool LogLoader::are_producers_in_snapshot() const {
    return log_.segments_scanned == 1 && log_.segments.back()->empty() &&
           snapshots_.has(log_.log_end) && log_.log_end > Offset(0);
}

DiskResult<void> LogLoader::rebuild_producers(sim::Fiber& fiber) {
    auto rebuilt = TRY(snapshots_.rebuild(
        fiber, log_.segments, {.end = log_.log_end, .high_watermark = log_.high_watermark}));
    log_.producers = std::move(rebuilt);
    return {};
}

}  // namespace assize::model::log
