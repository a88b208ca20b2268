#include "model/log/manager/log_manager.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/delay.h"
#include "model/events/log.h"
#include "sim/process.h"

namespace assize::model::log {

using wire::ErrorCode;

LogManager::LogManager(sim::Incarnation incarnation, LogManagerOptions options)
    : incarnation_(incarnation),
      options_(std::move(options)),
      cleaner_(options_.cleaner,
               {.logs = [this] { return logs(); },
                .checkpoint_recovery_points =
                    [this](sim::Fiber& fiber) { checkpoint_recovery_points(fiber); }}) {
    for (const std::string& path : options_.directories) {
        directories_.push_back(std::make_unique<LogDirectory>(
            incarnation_,
            LogDirectory::Options{
                .path = path, .broker = options_.broker, .index = directories_.size()}));
        directories_.back()->notify_failure_to(directory_failed_);
        ledgers_.emplace_back();
    }
}

// --- Logs ----------------------------------------------------------------------------------

std::shared_ptr<PartitionLog> LogManager::get(const TopicPartition& partition) const {
    const auto found = logs_.find(partition);
    if (found == logs_.end() || !found->second->directory().online()) return nullptr;
    return found->second;
}

std::vector<std::shared_ptr<PartitionLog>> LogManager::logs() const {
    std::vector<std::shared_ptr<PartitionLog>> online;
    for (const auto& [partition, log] : logs_) {
        if (log->directory().online()) online.push_back(log);
    }
    return online;
}

std::vector<std::shared_ptr<PartitionLog>> LogManager::logs_in(
    const LogDirectory& directory) const {
    std::vector<std::shared_ptr<PartitionLog>> inside;
    for (const auto& [partition, log] : logs_) {
        if (&log->directory() == &directory) inside.push_back(log);
    }
    return inside;
}

LogManager::Result<std::shared_ptr<PartitionLog>> LogManager::get_or_create(
    sim::Fiber& fiber, const LogPlacement& placement, const LogConfig& config) {
    const auto turn = placing_.lock(fiber);
    if (!turn) return sim::Failure(ErrorCode::kKafkaStorageError);
    if (const auto found = logs_.find(placement.partition); found != logs_.end()) {
        const auto& log = found->second;
        const bool same_topic = log->topic_id().is_zero() || placement.topic_id.is_zero() ||
                                log->topic_id() == placement.topic_id;
        if (log->directory().online()) {
            if (!same_topic) return sim::Failure(ErrorCode::kInconsistentTopicId);
            return log;
        }
        if (same_topic) return sim::Failure(ErrorCode::kKafkaStorageError);
    }
    const auto directory = TRY(place(placement));
    auto log = PartitionLog::open(
        fiber, *directory,
        {.partition = placement.partition, .topic_id = placement.topic_id, .config = config});
    if (!log) return log;
    logs_.insert_or_assign(placement.partition, *log);
    // The directory may have failed while this fiber waited for the disk.
    if (!directory->online()) return sim::Failure(ErrorCode::kKafkaStorageError);
    return log;
}

/// Source: Kafka, Partition.createLogInAssignedDirectoryId.
LogManager::Result<LogDirectory*> LogManager::place(const LogPlacement& placement) const {
    if (placement.directory) {
        LogDirectory* assigned = directory(*placement.directory);
        if (assigned && assigned->online()) return assigned;
        // A directory that could not be read has no known id: it may be the assigned one.
        if (online_directories() < directories_.size()) {
            return sim::Failure(ErrorCode::kNotLeaderOrFollower);
        }
    }
    LogDirectory* best = nullptr;
    std::size_t fewest = 0;
    for (const auto& candidate : directories_) {
        if (!candidate->online()) continue;
        if (directories_.size() == 1) return candidate.get();  // Counting takes linear time.
        const std::size_t count = logs_in(*candidate).size();
        if (best && count >= fewest) continue;
        best = candidate.get();
        fewest = count;
    }
    if (!best) return sim::Failure(ErrorCode::kKafkaStorageError);
    return best;
}

LogManager::Result<void> LogManager::remove(sim::Fiber& fiber, const TopicPartition& partition) {
    const auto turn = placing_.lock(fiber);
    const auto log = get(partition);
    if (!turn || !log) return {};
    const std::string path = log->directory().path() + "/" + name_of_removed(partition, "delete");
    TRY(log->rename_and_close(fiber, path));
    log->directory().unlink_later(path, fiber.now() + log->config().file_delete_delay);
    logs_.erase(partition);
    removed_.push_back(log);
    return {};
}

void LogManager::checkpoint_removals(sim::Fiber& fiber) {
    const auto removed = std::exchange(removed_, {});
    for (const auto& log : removed) cleaner_.forget(fiber, *log);
    for (const auto& directory : directories_) {
        const auto is_in_it = [&](const auto& log) { return &log->directory() == directory.get(); };
        if (std::ranges::any_of(removed, is_in_it)) checkpoint_all_of(fiber, *directory);
    }
}

/// As Kafka's "orders-0.<32 hexadecimal digits>-delete"; here they count instead of being random.
std::string LogManager::name_of_removed(const TopicPartition& partition, std::string_view suffix) {
    ++removed_ever_;
    return fmt::format("{}.{:016x}{:016x}-{}", to_string(partition), incarnation_.id().value(),
                       removed_ever_, suffix);
}

LogManager::Result<RecordCount> LogManager::truncate_to(sim::Fiber& fiber, PartitionLog& log,
                                                        Offset end) {
    auto dropped = log.truncate_to(fiber, end);
    if (!dropped || *dropped == RecordCount(0)) return dropped;
    cleaner_.on_truncated(fiber, log);
    checkpoint_all_of(fiber, log.directory());
    return dropped;
}

LogManager::Result<void> LogManager::truncate_fully_and_start_at(sim::Fiber& fiber,
                                                                 PartitionLog& log, Offset start) {
    auto restarted = log.truncate_fully_and_start_at(fiber, start);
    if (!restarted) return restarted;
    cleaner_.on_truncated(fiber, log);
    checkpoint_all_of(fiber, log.directory());
    return restarted;
}

// --- Directories ---------------------------------------------------------------------------

LogDirectory* LogManager::directory(const Uuid& id) const {
    for (const auto& candidate : directories_) {
        if (candidate->id() == id) return candidate.get();
    }
    return nullptr;
}

std::size_t LogManager::online_directories() const {
    return static_cast<std::size_t>(
        std::count_if(directories_.begin(), directories_.end(),
                      [](const auto& directory) { return directory->online(); }));
}

bool LogManager::all_directories_failed() const {
    return online_directories() == 0;
}

// --- Upkeep --------------------------------------------------------------------------------

void LogManager::spawn_periodic_tasks(sim::TaskGroup& tasks) {
    for (const auto& directory : directories_) {
        tasks.spawn(
            [&directory = *directory](sim::Fiber& fiber) { directory.run_background(fiber); });
    }
    every(tasks, options_.flush_scheduler_interval,
          [this](sim::Fiber& fiber) { flush_by_time(fiber); });
    every(tasks, options_.recovery_point_checkpoint_interval,
          [this](sim::Fiber& fiber) { checkpoint_recovery_points(fiber); });
    every(tasks, options_.log_start_checkpoint_interval,
          [this](sim::Fiber& fiber) { checkpoint_log_start_offsets(fiber); });
    every(tasks, options_.high_watermark_checkpoint_interval,
          [this](sim::Fiber& fiber) { checkpoint_high_watermarks(fiber); });
    every(tasks, options_.retention_check_interval,
          [this](sim::Fiber& fiber) { apply_retention(fiber); });
    every(tasks, options_.producer_expiration_check_interval,
          [this](sim::Fiber& fiber) { expire_producers(fiber); });
    cleaner_.spawn(tasks);
}

void LogManager::every(sim::TaskGroup& tasks, sim::Duration interval,
                       std::function<void(sim::Fiber&)> action) {
    if (interval == sim::Duration::max()) return;
    tasks.spawn([interval, action = std::move(action)](sim::Fiber& fiber) {
        while (true) {
            // An interval of 0 must not stop virtual time.
            fiber.sleep(std::max(interval, sim::Duration::milliseconds(1)));
            delay_at(fiber, DelayPoint::kLogTask);
            action(fiber);
        }
    });
}

void LogManager::flush_by_time(sim::Fiber& fiber) {
    for (const auto& log : logs()) {
        const sim::Duration interval = log->config().flush_ms;
        if (interval == sim::Duration::max()) continue;
        if (fiber.now() - log->last_flushed() >= interval) (void)log->flush(fiber);
    }
}

/// Compacted logs are left out: the cleaner applies their retention.
void LogManager::apply_retention(sim::Fiber& fiber) {
    for (const auto& log : logs()) {
        if (!log->config().cleanup_compact) (void)log->delete_old_segments(fiber);
    }
}

void LogManager::expire_producers(sim::Fiber& fiber) {
    for (const auto& log : logs()) (void)log->remove_expired_producers(fiber);
}

// --- Checkpoints ---------------------------------------------------------------------------

void LogManager::checkpoint_recovery_points(sim::Fiber& fiber) {
    checkpoint_everywhere(fiber, kRecoveryPointFile);
}

void LogManager::checkpoint_log_start_offsets(sim::Fiber& fiber) {
    checkpoint_everywhere(fiber, kLogStartFile);
}

void LogManager::checkpoint_high_watermarks(sim::Fiber& fiber) {
    checkpoint_everywhere(fiber, kHighWatermarkFile);
}

void LogManager::checkpoint_everywhere(sim::Fiber& fiber, std::string_view name) {
    for (std::size_t i = 0; i < directories_.size(); ++i) checkpoint(fiber, i, name);
}

void LogManager::checkpoint_all_of(sim::Fiber& fiber, const LogDirectory& directory) {
    for (std::size_t i = 0; i < directories_.size(); ++i) {
        if (directories_[i].get() != &directory) continue;
        for (const auto name : {kRecoveryPointFile, kLogStartFile, kHighWatermarkFile}) {
            checkpoint(fiber, i, name);
        }
    }
}

void LogManager::checkpoint(sim::Fiber& fiber, std::size_t index, std::string_view name) {
    const auto turn = checkpointing_.lock(fiber);
    LogDirectory& directory = *directories_[index];
    if (!turn || !directory.online() || !ledgers_[index].loaded) return;
    OffsetsByPartition offsets;
    for (const auto& log : logs_in(directory)) {
        Offset offset = log->high_watermark();
        if (name == kRecoveryPointFile) offset = log->recovery_point();
        if (name == kLogStartFile) offset = log->log_start_offset();
        offsets.emplace(log->partition(), offset);
    }
    const std::string text = write_offsets(offsets);
    std::string& last = ledgers_[index].written[std::string(name)];
    if (text == last) return;
    const std::string path = directory.path() + "/" + std::string(name);
    last.clear();
    if (auto written = replace_file(fiber, directory.disk(), path, text, Durability::kSynced);
        !written) {
        directory.fail(written.error(), "checkpoint");
        return;
    }
    last = text;
    incarnation_.emit(OffsetsCheckpointed{.broker = options_.broker.value(),
                                          .path = path,
                                          .logs = static_cast<std::int64_t>(offsets.size())},
                      {.changed = sim::Changed::kNo});
}

// --- The end -------------------------------------------------------------------------------

void LogManager::shut_down(sim::Fiber& fiber, std::optional<BrokerEpoch> broker_epoch) {
    const auto turn = placing_.lock(fiber);
    if (!turn) return;
    if (options_.close_time > sim::Duration::zero()) fiber.sleep(options_.close_time);
    for (std::size_t i = 0; i < directories_.size(); ++i) {
        LogDirectory& directory = *directories_[i];
        if (!ledgers_[i].loaded || !shut_down_directory(fiber, directory)) continue;
        checkpoint_all_of(fiber, directory);
        if (!directory.online()) continue;
        const std::string path = directory.path() + "/" + std::string(kCleanShutdownFile);
        auto marked =
            replace_file(fiber, directory.disk(), path,
                         write_clean_shutdown({.broker_epoch = broker_epoch}), Durability::kSynced);
        if (!marked) {
            directory.fail(marked.error(), "mark a clean shutdown");
            continue;
        }
        incarnation_.emit(
            CleanShutdownMarked{.broker = options_.broker.value(), .path = directory.path()},
            {.changed = sim::Changed::kYes});
    }
}

/// Returns true if all its logs were closed.
bool LogManager::shut_down_directory(sim::Fiber& fiber, LogDirectory& directory) {
    for (const auto& log : logs_in(directory)) {
        if (!log->close(fiber)) return false;
    }
    return directory.online();
}

}  // namespace assize::model::log
