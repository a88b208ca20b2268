#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/log/cleaner/cleanable.h"
#include "model/log/log_directory.h"
#include "model/log/partition_log.h"
#include "model/log/recovery/checkpoint_files.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::log {

/// The offset up to which each compacted log is clean, in memory and in the file
/// `cleaner-offset-checkpoint` of each log directory. Below it, each key has at most one record,
/// which a later one may still replace. A directory whose file cannot be written goes offline.
/// Source: LogCleanerManager.
class CleanerCheckpoints {
public:
    /// Reads the file of a directory. The file may be missing.
    void load(sim::Fiber& fiber, LogDirectory& directory);

    std::optional<Offset> find(const PartitionLog& log) const;
    void set(sim::Fiber& fiber, const PartitionLog& log, Offset clean_end);
    void erase(sim::Fiber& fiber, const PartitionLog& log);

private:
    void write(sim::Fiber& fiber, LogDirectory& directory);

    std::map<std::string, OffsetsByPartition> by_directory_;  // By its path.
    sim::Mutex writing_;
};

struct LogCleanerOptions {
    bool enabled = true;
    std::int32_t threads = 1;
    sim::Duration backoff = sim::Duration::seconds(15);
    std::int64_t dedupe_buffer_size = 128 << 20;  // Bytes, shared by all threads.
    std::optional<PlantedBug> bug = std::nullopt;
};

/// Compacts the logs of a broker with `cleanup.policy=compact`: each thread selects the dirtiest
/// log that is due, and cleans it. Also applies retention to these logs.
/// Source: LogCleaner, LogCleanerManager; docs/internals/rules.md#compaction. Departs: I/O is not
/// throttled (`log.cleaner.io.max.bytes.per.second`).
class LogCleaner {
public:
    using Logs = std::vector<std::shared_ptr<PartitionLog>>;

    /// The functions of the LogManager that the cleaner uses.
    struct Owner {
        std::function<Logs()> logs;  // All logs of the broker that are online.
        std::function<void(sim::Fiber&)> checkpoint_recovery_points;
    };
    LogCleaner(const LogCleanerOptions& options, Owner owner)
        : options_(options), owner_(std::move(owner)) {}

    /// Reads the cleaner checkpoint of a directory. Requires: its logs are loaded, and nothing has
    /// been appended to them since.
    void load(sim::Fiber& fiber, LogDirectory& directory);
    /// Starts the threads. Requires: `tasks` is destroyed before this object.
    void spawn(sim::TaskGroup& tasks);
    /// Changes all options except `enabled`. A running cleaning continues.
    void reconfigure(const LogCleanerOptions& options);

    /// Called after a log was truncated.
    void on_truncated(sim::Fiber& fiber, const PartitionLog& log);
    /// Called after a log was removed.
    void forget(sim::Fiber& fiber, const PartitionLog& log);

private:
    struct Candidate {
        std::shared_ptr<PartitionLog> log;
        Cleanable part;
        std::uint64_t truncations;  // Truncations of the log when `part` was determined.
    };

    void spawn_missing_threads();
    void run(sim::Fiber& fiber);
    sim::Deadline end_of_pause(const sim::Fiber& fiber) const;
    bool clean_dirtiest(sim::Fiber& fiber);
    std::optional<Candidate> find_dirtiest(sim::Fiber& fiber);
    bool clean(sim::Fiber& fiber, const Candidate& dirtiest);
    void apply_retention(sim::Fiber& fiber);
    bool is_available(const PartitionLog& log) const;

    LogCleanerOptions options_;
    const Owner owner_;
    sim::TaskGroup* tasks_ = nullptr;  // Set when the threads run.
    std::int32_t threads_ = 0;         // Number of running threads.
    sim::Condition reconfigured_;
    CleanerCheckpoints checkpoints_;
    std::set<TopicPartition> in_progress_;
    std::set<TopicPartition> uncleanable_;  // Their batches cannot be read.
};

}  // namespace assize::model::log
