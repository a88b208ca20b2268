#include "model/log/manager/log_manager.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/facts/log.h"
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
            incarnation_, LogDirectory::Options{.path = path, .broker = options_.broker}));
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
    cleaner_.forget(fiber, *log);
    checkpoint_all_of(fiber, log->directory());
    return {};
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

}  // namespace assize::model::log
