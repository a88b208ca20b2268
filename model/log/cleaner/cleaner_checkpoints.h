#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/log/log_directory.h"
#include "model/log/partition_log.h"
#include "model/log/recovery/checkpoint_files.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/sync/mutex.h"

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

}  // namespace assize::model::log
