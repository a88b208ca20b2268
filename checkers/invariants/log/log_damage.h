#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/log/index_checker.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The records that faults may have removed from the logs of replicas. Depends only on the faults,
/// not on the content of a log afterwards:
/// - A power failure removes unsynced records, and those synced while the disk ignored syncs or
///   lost pages.
/// - A wipe removes all records.
/// - Bit rot and misdirected writes damage the log from their offset on. So do torn and lost pages
///   in a segment that recovery does not scan.
///
/// Crashes of a process, and slow, stuck or failing operations, remove no records.
class LogDamage {
public:
    using Events = EventOfAll<
        DiskDamageEvents,
        EventOf<sim::DiskFaultStruck, sim::FileLostPower, sim::FileSynced, sim::DirectorySynced,
                model::LogCreated, model::LogLoaded, model::LogTruncated, model::LogRestarted,
                model::LogTruncationFlushed, model::LogDirectoryFailed>>;

    /// Requires: the arguments outlive this object.
    LogDamage(const sim::Trace& trace, PartitionHistory& shadows, const ProcessHistory& processes,
              const IndexChecker& indexes)
        : trace_(trace), shadows_(shadows), processes_(processes), indexes_(indexes) {}

    /// Must be called for each event, before all others see it.
    void begin(sim::EventId event);
    /// Requires: called before the shadows are updated for this event.
    void on_event(const Events& event);

    /// A log that may have lost records with the latest event.
    struct Hit {
        const PartitionShadow* partition;
        std::int32_t broker;
        std::int64_t from;  // The first offset that may be lost.
        bool was_durable;   // True if synced records may be lost, too.
    };
    const std::vector<Hit>& hits() const { return hits_; }

    /// Returns the first offset that faults may have removed from a log since it was last read.
    /// While the log is being created or loaded, this includes the faults before.
    std::optional<std::int64_t> lost_from(const PartitionShadow& partition,
                                          std::int32_t broker) const;
    /// Returns the first damaged offset on the disk. Followers and consumers cannot read it until
    /// another replica leads.
    std::optional<std::int64_t> damaged_at(const PartitionShadow& partition,
                                           std::int32_t broker) const;
    /// Returns the first offset at which a power failure may have undone a sync, until the log is
    /// read.
    std::optional<std::int64_t> undone_from(const PartitionShadow& partition,
                                            std::int32_t broker) const;
    /// Returns true if a broker with a failed directory has another log than the one at `path`.
    bool has_other_log(const PartitionShadow& partition, std::int32_t broker,
                       std::string_view path) const;
    /// Returns the end of the records that a replica can still have: none after a wipe.
    std::int64_t kept_end(const PartitionShadow& partition, std::int32_t broker) const;
    /// Returns the directory of a log on the broker's disk: "/data/orders-0". Empty if unknown.
    std::string_view directory_of(const PartitionShadow& partition, std::int32_t broker) const;
    /// Returns the last event that may have removed records from a log, or 0 if there was none.
    std::uint64_t struck_at(const PartitionShadow& partition, std::int32_t broker) const;

private:
    struct Log {
        std::string directory = {};
        std::int64_t loaded_end = 0;  // Its end when it was last read from the disk.
        /// Files and directories that the disk reported as synced, with the first offset that a
        /// power failure removes.
        std::map<std::string, std::int64_t> unsynced = {};
        std::optional<std::int64_t> lost_pages_from = std::nullopt;  // The same, permanently.
        std::optional<std::int64_t> damaged_from = std::nullopt;
        std::optional<std::int64_t> lost_from = std::nullopt;  // After a power failure or a wipe.
        /// The first offset at which a power failure may have undone a sync, until the log is read.
        std::optional<std::int64_t> undone_from = std::nullopt;
        std::uint64_t struck_at = 0;
        bool has_unsynced_truncation = false;
        bool has_lost_truncation = false;  // Its sync lost the pages.
    };
    struct ReplicaRef {
        const PartitionShadow& partition;
        std::int32_t broker;
        const ReplicaShadow& shadow;
        Log& log;
    };

    void forget_what_was_read();
    void on_disaster(const sim::Event& event);
    void lose_power(const ReplicaRef& replica_ref);
    void on_fault(const sim::DiskFaultStruck& fault);
    void on_damage(sim::HostId host, std::string_view path, std::int64_t position);
    void on_lost_pages(const sim::FileLostPower& fact, std::string_view path);
    void on_sync(sim::HostId host, std::string_view path);
    void on_log(const sim::Event& event);
    void hit(const ReplicaRef& replica_ref, std::int64_t from, bool was_durable);
    /// Calls `visit(place)` for the logs of a host that have the file or directory.
    template <class Visit>
    void for_logs_with(sim::HostId host, std::string_view path, Visit visit);
    std::string_view path_of(const sim::Event& event) const;
    const Log* find(const PartitionShadow& partition, std::int32_t broker) const;

    const sim::Trace& trace_;
    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    const IndexChecker& indexes_;
    std::map<ReplicaKey, Log> logs_;
    std::vector<Hit> hits_;
    /// The hosts and directories of logs that are being created, and whose topic id is not synced.
    /// A log without it is set aside.
    std::set<std::pair<std::optional<sim::HostId>, std::string>> without_topic_id_;
    std::set<std::int32_t> had_failed_directory_;  // Brokers.
    std::uint64_t now_ = 0;                        // Event.
    bool has_lied_ = false;                        // True if a log has unsynced files.
    /// The log that the latest event has read, if any, and its end offset.
    std::optional<std::pair<ReplicaKey, std::int64_t>> just_read_;
};

}  // namespace assize::checkers
