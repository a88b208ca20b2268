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
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks which records faults may have removed from each replica's log. The result depends only on
/// the faults, and not on what a log contains afterwards.
/// - A power failure removes unsynced records. It also removes records that were synced while the
///   disk ignored syncs or lost pages.
/// - A wipe removes all records.
/// - Bit rot and misdirected writes damage the log from the affected offset onward. Torn and lost
///   pages have the same effect if they are in a segment that recovery does not scan.
///
/// A process crash removes no records. Slow, stuck or failing disk operations also remove no
/// records.
class LogDamage {
public:
    using Events = EventOfAll<
        DiskDamageEvents,
        EventOf<sim::DiskFaultFired, sim::FileLostPower, sim::FileSynced, sim::DirectorySynced,
                model::LogCreated, model::LogLoaded, model::LogTruncated, model::LogRestarted,
                model::LogTruncationFlushed, model::LogDirectoryFailed>>;

    /// Requires: The arguments outlive this object.
    LogDamage(const sim::Trace& trace, PartitionHistory& shadows, const ProcessHistory& processes,
              const IndexChecker& indexes)
        : trace_(trace), shadows_(shadows), processes_(processes), indexes_(indexes) {}

    /// Tells this object that the checking of a new event begins. Must be called for every event,
    /// before any checker sees the event.
    void begin(sim::EventId event);
    /// Requires: The ReplicaShadows have not been updated for this event yet.
    void on_event(const Events& event);

    /// A log that may have lost records because of the latest event.
    struct Hit {
        const PartitionShadow* partition;
        std::int32_t broker;
        std::int64_t from;  // The first offset that may be lost.
        bool was_durable;   // True if synced records may be lost, too.
    };
    const std::vector<Hit>& hits() const { return hits_; }

    /// Returns the first offset that faults may have removed from a log since the log was last
    /// loaded. Creating or loading the log clears this value, but only from the next event onward,
    /// so that the checkers can still use it for that event.
    std::optional<std::int64_t> lost_from(const PartitionShadow& partition,
                                          std::int32_t broker) const;
    /// Returns the first damaged offset on the broker's disk. Followers and consumers cannot read
    /// this offset until another replica becomes the leader.
    std::optional<std::int64_t> damaged_at(const PartitionShadow& partition,
                                           std::int32_t broker) const;
    /// Returns the result that damaged_at() had for a partition such as "orders-0" during an event.
    std::optional<std::int64_t> damaged_during(sim::EventId event, std::string_view partition,
                                               std::int32_t broker) const;
    /// Returns the first offset at which a power failure may have reverted changes that were
    /// reported as synced. The value is cleared when the log is loaded.
    std::optional<std::int64_t> undone_from(const PartitionShadow& partition,
                                            std::int32_t broker) const;
    /// Returns true if the broker has had a failed log directory, and already has a log of this
    /// partition at a path other than `path`.
    bool has_other_log(const PartitionShadow& partition, std::int32_t broker,
                       std::string_view path) const;
    /// Returns the end offset of the records that a replica can still have. Returns 0 after a wipe.
    std::int64_t kept_end(const PartitionShadow& partition, std::int32_t broker) const;
    /// Returns a log's directory on the broker's disk, such as "/data/orders-0". The result is
    /// empty if the directory is unknown.
    std::string_view directory_of(const PartitionShadow& partition, std::int32_t broker) const;
    /// Returns the last event that may have removed records from a log, or 0 if there is no such
    /// event.
    std::uint64_t fired_at(const PartitionShadow& partition, std::int32_t broker) const;

private:
    struct Log {
        std::string directory = {};
        std::int64_t loaded_end = 0;  // The log end offset when the log was last loaded.
        /// The files and directories that the disk wrongly reported as synced. Each path maps to
        /// the first offset that a power failure would remove.
        std::map<std::string, std::int64_t> unsynced = {};
        /// The first offset whose data was lost because a faulty sync discarded the file's pages. A
        /// later sync does not repair this loss.
        std::optional<std::int64_t> lost_pages_from = std::nullopt;
        std::optional<std::int64_t> damaged_from = std::nullopt;
        /// The first offset that a power failure or a disk wipe may have removed.
        std::optional<std::int64_t> lost_from = std::nullopt;
        /// The first offset at which a power failure may have reverted changes that were reported
        /// as synced. The value is cleared when the log is loaded.
        std::optional<std::int64_t> undone_from = std::nullopt;
        std::uint64_t fired_at = 0;
        bool has_unsynced_truncation = false;
        /// True if a faulty sync discarded a segment's pages before a truncation was durable. A
        /// power failure may then undo the truncation.
        bool has_lost_truncation = false;
    };
    struct ReplicaRef {
        const PartitionShadow& partition;
        model::BrokerId broker;
        const ReplicaShadow& shadow;
        Log& log;
    };

    void forget_what_was_read();
    void note_changed_damage();
    void on_disaster(const sim::Event& event);
    void lose_power(const ReplicaRef& replica_ref);
    void on_fault(const sim::DiskFaultFired& fault);
    void on_damage(sim::HostId host, std::string_view path, std::int64_t position);
    void on_lost_pages(const sim::FileLostPower& event, std::string_view path);
    void on_sync(sim::HostId host, std::string_view path);
    void on_log(const sim::Event& event);
    void hit(const ReplicaRef& replica_ref, std::int64_t from, bool was_durable);
    /// Calls `visit(replica_ref)` for each log on the host that depends on this file or directory.
    template <class Visit>
    void for_logs_with(sim::HostId host, std::string_view path, Visit visit);
    std::string_view path_of(const sim::Event& event) const;
    const Log* find(const PartitionShadow& partition, std::int32_t broker) const;

    const sim::Trace& trace_;
    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    const IndexChecker& indexes_;
    sim::CachedMap<ReplicaKey, Log> logs_;
    std::vector<Hit> hits_;
    /// Each value of Log::damaged_from, by the event that set it. Only damaged logs are listed.
    std::map<ReplicaKey, std::map<std::uint64_t, std::optional<std::int64_t>>> damage_changes_;
    /// The host and directory of each new log whose topic id (in partition.metadata) did not reach
    /// the disk. If a power failure loses the topic id, the broker stops using the log.
    std::set<std::pair<std::optional<sim::HostId>, std::string>> without_topic_id_;
    std::set<std::int32_t> had_failed_directory_;  // Broker ids.
    std::uint64_t now_ = 0;                        // The id of the current event.
    bool has_lied_ = false;  // True once a disk has ignored a sync for any log.
    /// The log that the latest event created or loaded, if any, and that log's end offset.
    std::optional<std::pair<ReplicaKey, std::int64_t>> just_read_;
};

}  // namespace assize::checkers
