#include "model/log/cleaner/log_cleaner.h"

#include <algorithm>

#include "model/events/log.h"
#include "model/log/cleaner/log_cleaning.h"
#include "model/log/disk_files.h"
#include "model/log/log_segment.h"
#include "model/log/wall_clock.h"

namespace assize::model::log {

namespace {

std::string path_of_checkpoint(const LogDirectory& directory) {
    return directory.path() + "/" + std::string(kCleanerOffsetFile);
}

/// Returns the state that determines whether a log is cleaned. Reads the first batch of a segment
/// if max.compaction.lag.ms requires its timestamp.
DiskResult<CleaningStats> figures_of(sim::Fiber& fiber, const PartitionLog& log) {
    const bool needs_first = log.config().max_compaction_lag != sim::Duration::max();
    CleaningStats figures;
    const LogSegments segments = log.segments();
    for (const auto& segment : segments) {
        const auto largest = segment->largest_timestamp();
        const bool has_time = largest && largest->timestamp_ms >= 0;
        CleaningStats::Segment& each = figures.segments.emplace_back(CleaningStats::Segment{
            .base = segment->base(),
            .bytes = segment->size(),
            .largest_timestamp_ms = has_time ? largest->timestamp_ms : segment->created_ms()});
        if (!needs_first) continue;
        const auto first = TRY(segment->read_first_timestamp(fiber));
        each.first_timestamp_ms = first;
    }
    figures.log_start = log.log_start_offset();
    figures.log_end = log.log_end_offset();
    figures.last_stable_offset = log.last_stable_offset();
    return figures;
}

}  // namespace

void CleanerCheckpoints::load(sim::Fiber& fiber, LogDirectory& directory) {
    const std::string path = path_of_checkpoint(directory);
    if (!directory.disk().exists(path)) return;
    const auto text = read_text(fiber, directory.disk(), path);
    if (!text) {
        directory.fail(text.error(), "read a checkpoint");
        return;
    }
    by_directory_[directory.path()] = read_offsets(*text).value_or(OffsetsByPartition{});
}

std::optional<Offset> CleanerCheckpoints::find(const PartitionLog& log) const {
    const auto directory = by_directory_.find(log.directory().path());
    if (directory == by_directory_.end()) return std::nullopt;
    return sim::optional_at(directory->second, log.partition());
}

void CleanerCheckpoints::set(sim::Fiber& fiber, const PartitionLog& log, Offset clean_end) {
    if (find(log) == clean_end) return;
    by_directory_[log.directory().path()].insert_or_assign(log.partition(), clean_end);
    write(fiber, log.directory());
}

void CleanerCheckpoints::erase(sim::Fiber& fiber, const PartitionLog& log) {
    if (!find(log)) return;
    by_directory_[log.directory().path()].erase(log.partition());
    write(fiber, log.directory());
}

void CleanerCheckpoints::write(sim::Fiber& fiber, LogDirectory& directory) {
    const auto turn = writing_.lock(fiber);
    if (!turn || !directory.online()) return;
    const OffsetsByPartition offsets = by_directory_[directory.path()];
    const std::string path = path_of_checkpoint(directory);
    const auto written =
        replace_file(fiber, directory.disk(), path, write_offsets(offsets), Durability::kSynced);
    if (!written) {
        directory.fail(written.error(), "checkpoint");
        return;
    }
    directory.incarnation().emit(
        OffsetsCheckpointed{.broker = directory.broker().value(),
                            .path = path,
                            .logs = static_cast<std::int64_t>(offsets.size())},
        {.changed = sim::Changed::kNo});
}

void LogCleaner::load(sim::Fiber& fiber, LogDirectory& directory) {
    checkpoints_.load(fiber, directory);
    // Records written after a power loss may be below the old checkpoint, but are not clean.
    for (const auto& log : owner_.logs()) {
        if (&log->directory() == &directory) on_truncated(fiber, *log);
    }
}

void LogCleaner::spawn(sim::TaskGroup& tasks) {
    if (!options_.enabled) return;
    tasks_ = &tasks;
    spawn_missing_threads();
}

void LogCleaner::spawn_missing_threads() {
    for (; tasks_ && threads_ < options_.threads; ++threads_) {
        tasks_->spawn([this](sim::Fiber& fiber) { run(fiber); });
    }
}

void LogCleaner::reconfigure(const LogCleanerOptions& options) {
    options_ = options;
    reconfigured_.notify_all();
    spawn_missing_threads();
}

void LogCleaner::on_truncated(sim::Fiber& fiber, const PartitionLog& log) {
    const auto clean_end = checkpoints_.find(log);
    const Offset active = log.segments().back()->base();
    if (clean_end && *clean_end > active) checkpoints_.set(fiber, log, active);
}

void LogCleaner::forget(sim::Fiber& fiber, const PartitionLog& log) {
    uncleanable_.erase(log.partition());
    checkpoints_.erase(fiber, log);
}

void LogCleaner::run(sim::Fiber& fiber) {
    while (threads_ <= options_.threads) {
        const bool cleaned = clean_dirtiest(fiber);
        apply_retention(fiber);
        if (!cleaned) reconfigured_.wait(fiber, end_of_pause(fiber));
    }
    --threads_;
}

sim::Deadline LogCleaner::end_of_pause(const sim::Fiber& fiber) const {
    constexpr sim::Duration kShortest = sim::Duration::milliseconds(1);
    if (options_.backoff == sim::Duration::max()) return sim::Deadline::never();
    return fiber.after(std::max(options_.backoff, kShortest));
}

void LogCleaner::apply_retention(sim::Fiber& fiber) {
    for (const auto& log : owner_.logs()) {
        if (log->config().cleanup_compact && is_available(*log)) {
            (void)log->delete_old_segments(fiber);
        }
    }
}

bool LogCleaner::is_available(const PartitionLog& log) const {
    return !in_progress_.contains(log.partition()) && !uncleanable_.contains(log.partition());
}

// --- Cleaning ------------------------------------------------------------------------------

/// Returns true if it cleaned a log. Then another log may be due.
bool LogCleaner::clean_dirtiest(sim::Fiber& fiber) {
    const auto dirtiest = find_dirtiest(fiber);
    if (!dirtiest || !is_available(*dirtiest->log)) return false;  // Another thread cleans it.
    const TopicPartition& partition = dirtiest->log->partition();
    in_progress_.insert(partition);
    const bool cleaned = clean(fiber, *dirtiest);
    in_progress_.erase(partition);
    return cleaned;
}

std::optional<LogCleaner::Candidate> LogCleaner::find_dirtiest(sim::Fiber& fiber) {
    std::optional<Candidate> dirtiest;
    for (const auto& log : owner_.logs()) {
        if (!log->config().cleanup_compact || !is_available(*log)) continue;
        const std::uint64_t truncations = log->truncations();
        auto figures = figures_of(fiber, *log);
        if (!figures) {
            if (!log->closed()) log->directory().fail(figures.error(), "clean");
            continue;
        }
        figures->clean_end = checkpoints_.find(*log);
        const Cleanable part = find_cleanable(*figures, log->config(), wall_ms(fiber));
        if (!part.is_due(log->config()) || !is_available(*log)) continue;
        if (dirtiest && part.dirty_per_million() <= dirtiest->part.dirty_per_million()) continue;
        dirtiest = Candidate{log, part, truncations};
    }
    return dirtiest;
}

bool LogCleaner::clean(sim::Fiber& fiber, const Candidate& dirtiest) {
    PartitionLog& log = *dirtiest.log;
    if (log.truncations() != dirtiest.truncations) return false;
    LogCleaning cleaning(log, dirtiest.part,
                         {.checkpoint_recovery_point = owner_.checkpoint_recovery_points,
                          .dedupe_buffer_size = options_.dedupe_buffer_size / threads_,
                          .bug = options_.bug});
    const auto clean_end = cleaning.run(fiber);
    if (!clean_end) {
        if (clean_end.error() == wire::ErrorCode::kCorruptMessage) {
            uncleanable_.insert(log.partition());
        }
        return false;
    }
    const bool is_cleaner = *clean_end && **clean_end > dirtiest.part.first_dirty;
    if (!is_cleaner || log.closed()) return false;
    checkpoints_.set(fiber, log, **clean_end);
    return true;
}

}  // namespace assize::model::log
