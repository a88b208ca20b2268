#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/log/cleaner/log_cleaner.h"
#include "model/log/log_config.h"
#include "model/log/log_directory.h"
#include "model/log/partition_log.h"
#include "model/log/recovery/checkpoint_files.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"
#include "sim/sync/task_group.h"

namespace assize::model::log {

struct LogManagerOptions {
    BrokerId broker;
    std::string cluster_id = {};
    std::vector<std::string> directories;  // `log.dirs`: absolute paths.
    LogConfig default_config = {};
    sim::Duration flush_scheduler_interval = sim::Duration::max();
    sim::Duration recovery_point_checkpoint_interval = sim::Duration::seconds(60);
    sim::Duration log_start_checkpoint_interval = sim::Duration::seconds(60);
    sim::Duration high_watermark_checkpoint_interval = sim::Duration::seconds(5);
    sim::Duration retention_check_interval = sim::Duration::seconds(300);
    sim::Duration producer_expiration_check_interval = sim::Duration::seconds(600);
    LogCleanerOptions cleaner = {};
    /// Topics whose logs are managed elsewhere.
    std::string metadata_topic = "__cluster_metadata";
    sim::Duration close_time = sim::Duration::zero();  // Added to the time of shut_down().
};

/// Functions by which the broker decides about the logs that start() finds.
struct LogManagerStart {
    /// The configuration of a topic's logs; by default default_config.
    std::function<LogConfig(const std::string& topic)> config_of = {};
    /// Returns true if a log on disk is not assigned to this broker: it is renamed. Default: none.
    std::function<bool(const TopicPartition&, const Uuid& topic_id, const LogDirectory&)> is_stray =
        {};
};

/// A replica, and the log directory that its log belongs in.
struct LogPlacement {
    TopicPartition partition;
    Uuid topic_id;
    /// The directory that the controller assigned. Unset: any online one.
    std::optional<Uuid> directory = std::nullopt;
};

/// All logs of a broker in its log directories, except the metadata log.
///
/// It writes these files beside the logs, in Kafka's formats: `meta.properties`,
/// `recovery-point-offset-checkpoint`, `log-start-offset-checkpoint`,
/// `replication-offset-checkpoint`, `cleaner-offset-checkpoint` and `.kafka_cleanshutdown` in each
/// directory.
/// Source: LogManager, ReplicaManager's high watermark checkpoints. Departs: one fiber recovers
/// all logs of all directories, one after the other; a checkpoint that would say the same as the
/// last one is not written; the deletion of the clean shutdown mark is synced, and checkpoints are
/// written anew after recovery, so that no power loss makes an unclean log pass for a clean one.
class LogManager : sim::NonCopyable {
public:
    template <class T>
    using Result = sim::Result<T, wire::ErrorCode>;

    LogManager(sim::Incarnation incarnation, LogManagerOptions options);

    /// Returns the meta.properties of a directory that belongs to another cluster, or to a node
    /// other than `node`. Changes nothing, and skips directories that cannot be read.
    std::optional<MetaProperties> find_other_owner(sim::Fiber& fiber,
                                                   std::optional<BrokerId> node) const;
    /// Reads meta.properties of all directories, and formats those that have none: call it
    /// before the broker registers, which tells the directory ids. A directory that cannot be
    /// read is offline from then on. Fails: kKafkaStorageError when all are.
    Result<void> open_directories(sim::Fiber& fiber);
    /// Returns the broker epoch that the last clean shutdown stored, if all directories are online
    /// and have the same. Valid after open_directories().
    std::optional<BrokerEpoch> previous_broker_epoch() const { return previous_broker_epoch_; }
    /// Returns true if an earlier process left a directory without a clean shutdown. Valid after
    /// open_directories().
    bool needs_recovery() const { return needs_recovery_; }

    /// Loads all logs, recovering those that need it. Deletes the clean shutdown marks first.
    /// Requires: open_directories() succeeded. Fails: kKafkaStorageError when no directory is left,
    /// or when two directories hold a log of one partition: the operator has to delete one.
    Result<void> start(sim::Fiber& fiber, const LogManagerStart& start = {});
    /// The recurring work (flush, checkpoints, retention, expiry, unlinking, compaction), one fiber
    /// each.
    /// Requires: `tasks` goes before this does.
    void spawn_periodic_tasks(sim::TaskGroup& tasks);
    void reconfigure_cleaner(const LogCleanerOptions& options) { cleaner_.reconfigure(options); }
    /// Closes all logs, checkpoints them, and marks the shutdown as clean.
    void shut_down(sim::Fiber& fiber, std::optional<BrokerEpoch> broker_epoch);

    // --- Logs.

    /// Returns null if the broker has no such log, or its directory is offline.
    std::shared_ptr<PartitionLog> get(const TopicPartition& partition) const;
    /// Returns the replica's log. If it does not exist, creates an empty one in the assigned
    /// directory, or in the one with the fewest logs. Ignores a log in an offline directory that is
    /// of an earlier topic with the same name.
    /// Fails: kKafkaStorageError if the log is in an offline directory; kNotLeaderOrFollower if it
    /// may be in one: the assigned directory is not online, and another one is offline.
    /// kInconsistentTopicId if an online directory has a log of another topic with that name.
    Result<std::shared_ptr<PartitionLog>> get_or_create(sim::Fiber& fiber,
                                                        const LogPlacement& placement,
                                                        const LogConfig& config);
    /// Renames the log's directory to "...-delete"; its files go after file.delete.delay.ms.
    /// Does nothing if there is no such log. checkpoint_removals() must be called before a log of
    /// that name is created again.
    Result<void> remove(sim::Fiber& fiber, const TopicPartition& partition);
    /// Drops the removed logs from the checkpoints. Kafka does that once for all logs of a request,
    /// so a checkpoint that cannot be written keeps none of them from being removed.
    /// Source: LogManager.asyncDelete.
    void checkpoint_removals(sim::Fiber& fiber);
    /// Truncates, and checkpoints the recovery point. Fails: as PartitionLog::truncate_to.
    Result<RecordCount> truncate_to(sim::Fiber& fiber, PartitionLog& log, Offset end);
    Result<void> truncate_fully_and_start_at(sim::Fiber& fiber, PartitionLog& log, Offset start);
    /// The logs of directories that are online, by partition.
    std::vector<std::shared_ptr<PartitionLog>> logs() const;

    // --- Directories.

    const std::vector<std::unique_ptr<LogDirectory>>& directories() const { return directories_; }
    LogDirectory* directory(const Uuid& id) const;
    bool all_directories_failed() const;
    std::size_t online_directories() const;
    /// Notified when a directory has gone offline.
    sim::Condition& directory_failed() { return directory_failed_; }

    // --- Checkpoints. Each directory's failure is its own.

    void checkpoint_recovery_points(sim::Fiber& fiber);
    void checkpoint_log_start_offsets(sim::Fiber& fiber);
    void checkpoint_high_watermarks(sim::Fiber& fiber);

private:
    /// The state of each directory, by the same index.
    struct DirectoryState {
        bool marked_clean = false;                        // By the last process.
        bool loaded = false;                              // With all its logs, by this process.
        std::map<std::string, std::string> written = {};  // Checkpoints: name to last content.
    };
    struct Checkpoints;

    // log_manager_load.cpp
    DiskResult<void> open_directory(sim::Fiber& fiber, LogDirectory& directory,
                                    DirectoryState& ledger, std::vector<CleanShutdown>& marks);
    DiskResult<void> load_directory(sim::Fiber& fiber, LogDirectory& directory,
                                    DirectoryState& ledger, const LogManagerStart& start);
    DiskResult<Checkpoints> read_checkpoints(sim::Fiber& fiber, const LogDirectory& directory);
    DiskResult<void> load_log(sim::Fiber& fiber, LogDirectory& directory,
                              const PartitionLogOptions& options, const LogManagerStart& start);

    // Periodic tasks, checkpoints and shutdown.
    void every(sim::TaskGroup& tasks, sim::Duration interval,
               std::function<void(sim::Fiber&)> action);
    void flush_by_time(sim::Fiber& fiber);
    void apply_retention(sim::Fiber& fiber);
    void expire_producers(sim::Fiber& fiber);
    void checkpoint(sim::Fiber& fiber, std::size_t index, std::string_view name);
    void checkpoint_everywhere(sim::Fiber& fiber, std::string_view name);
    void checkpoint_all_of(sim::Fiber& fiber, const LogDirectory& directory);
    bool shut_down_directory(sim::Fiber& fiber, LogDirectory& directory);

    std::vector<std::shared_ptr<PartitionLog>> logs_in(const LogDirectory& directory) const;
    Result<LogDirectory*> place(const LogPlacement& placement) const;
    void report_conflicts() const;
    std::string name_of_removed(const TopicPartition& partition, std::string_view suffix);

    const sim::Incarnation incarnation_;
    const LogManagerOptions options_;
    std::vector<std::unique_ptr<LogDirectory>> directories_;
    std::vector<DirectoryState> ledgers_;
    std::map<TopicPartition, std::shared_ptr<PartitionLog>> logs_;
    std::vector<std::shared_ptr<PartitionLog>> removed_;  // Since checkpoint_removals().
    std::vector<std::string> conflicts_;                  // Paths of second logs of a partition.
    bool needs_recovery_ = false;
    std::optional<BrokerEpoch> previous_broker_epoch_;
    sim::Condition directory_failed_;
    LogCleaner cleaner_;
    sim::Mutex placing_;              // Held while a log is created or removed.
    sim::Mutex checkpointing_;        // Held while checkpoints are written.
    std::uint64_t removed_ever_ = 0;  // Makes the names of removed logs unique.
};

}  // namespace assize::model::log
