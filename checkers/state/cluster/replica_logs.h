#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/state/cluster/epoch_runs.h"
#include "checkers/state/cluster/removed_offsets.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The partition of the metadata log.
inline constexpr std::string_view kMetadataLabel = "__cluster_metadata-0";

/// A batch written by the leader of its epoch.
struct BatchMark {
    std::int64_t base;
    std::uint32_t count;
    std::uint32_t crc;
    sim::EventId written_at;

    std::int64_t end() const { return base + count; }
};

/// All batches that leaders wrote in one epoch. The shadows of replicas refer to them by offset.
struct WrittenInEpoch {
    /// The epoch of the record before the first one, if it exists and is known.
    std::optional<std::int32_t> epoch_before;
    std::vector<BatchMark> batches;  // By base.
    /// The first offset that was written twice in this epoch, since its leader had lost records.
    std::optional<std::int64_t> forked_from;

    const BatchMark* find(std::int64_t base) const;
    /// Returns the batch that contains the offset.
    const BatchMark* find_around(std::int64_t offset) const;
};

/// The offsets [begin, end) of a log that have no records after a truncation, which either split a
/// batch or reached into a part that compaction had emptied.
struct Gap {
    std::int64_t begin;
    std::int64_t end;
};

/// The log of one replica, according to the trace.
struct ReplicaShadow {
    bool exists = false;
    EpochRuns runs;
    /// The records below the log start. A restart restores them if the log start was not durable.
    EpochRuns deleted;
    std::int64_t log_start = 0;
    std::int64_t end = 0;
    std::int64_t high_watermark = 0;
    /// The high watermark before a new leader lowered it. A cleaner may have begun meanwhile.
    std::int64_t lowered_from = 0;
    std::int64_t recovery_point = 0;
    std::vector<Gap> gaps;  // By their begins.
    /// The log before a truncation that is not durable yet: a restart may restore its records. Even
    /// if `runs` is empty, records may return: the log start offset may be above all of them.
    struct BeforeCut {
        EpochRuns runs;
        std::int64_t end;
        std::vector<Gap> gaps;
    };
    std::optional<BeforeCut> before_cut;
    /// True if all records were deleted, but not durably yet: a restart may find any log end.
    bool is_restarting = false;
    std::vector<std::int64_t> segments;  // Base offsets; empty if unknown.
    std::int64_t cleaned_end = 0;        // The end of the compacted part.
    std::map<std::int32_t, std::int64_t> epoch_starts;
    sim::EventId appended_at{0};
    sim::EventId loaded_at{0};
    sim::EventId lost_at{0};  // The restart that found it shorter than before.
    /// True if it was truncated without comparing epochs: it may differ from the leader's log below
    /// its end.
    bool cut_by_length = false;

    /// Moves the records between the old and the new log start to `deleted`, or back to `runs`.
    void move_log_start(std::int64_t to);
    /// Returns the log end offset after a restart that finds only the records below `limit`.
    std::int64_t end_of_records_below(std::int64_t limit) const;
    /// Returns the epoch of the last record, if any, but not of one that a follower skipped because
    /// it was `removed`: `runs` has these, too.
    std::optional<std::int32_t> last_epoch(const RemovedOffsets& removed) const;
};

/// The start of a broker's leadership of a partition.
struct Leadership {
    model::BrokerId leader;
    model::LeaderEpoch epoch;
    model::Offset log_end;  // The end of the new leader's log.
    sim::EventId event;
};

/// One partition of one topic. A topic that is created again with the same name has new partitions.
struct PartitionShadow {
    std::size_t number;    // Counted from 0.
    std::string topic_id;  // Empty if unknown.
    std::string label;     // "orders-0".
    std::map<std::int32_t, ReplicaShadow> replicas = {};
    std::map<std::int32_t, WrittenInEpoch> epochs = {};
    /// The largest end of a compacted part in any replica. Below it, batches may be missing or have
    /// fewer records than the leader wrote.
    std::int64_t cleaned_end = 0;
    RemovedOffsets removed = {};
    std::map<std::int32_t, std::int32_t> leaders = {};  // By epoch.
    std::vector<Leadership> leaderships = {};           // Ordered by time.
    std::optional<Leadership> latest = {};              // The last leadership in the highest epoch.

    /// Returns the records of [begin, end) that a replica had before it compacted its log, or null
    /// if no replica did.
    const EpochRuns* runs_before_cleaning(std::int64_t begin, std::int64_t end) const;
    const ReplicaShadow* find(std::int32_t broker) const {
        const auto found = replicas.find(broker);
        return found == replicas.end() ? nullptr : &found->second;
    }
};

/// The key of a replica: the number of its partition, and its broker.
using ReplicaKey = std::pair<std::size_t, std::int32_t>;

/// The replica that a fact is about.
struct ReplicaLocation {
    ReplicaLocation(PartitionShadow& of, std::int32_t on)
        : partition(of), replica(of.find(on)), broker(on), key(of.number, on) {}

    PartitionShadow& partition;
    const ReplicaShadow* replica;  // Null if unknown so far.
    std::int32_t broker;
    ReplicaKey key;
};

}  // namespace assize::checkers
