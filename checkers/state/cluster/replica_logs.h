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
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The partition of the metadata log.
inline constexpr std::string_view kMetadataLabel = "__cluster_metadata-0";

/// A batch written by the leader of its epoch.
struct BatchMark {
    model::Offset base;
    std::uint32_t count;
    std::uint32_t crc;
    sim::EventId written_at;

    model::Offset end() const { return base + model::RecordCount(count); }
};

/// All batches that leaders wrote in one epoch. A ReplicaShadow refers to these batches by offset.
struct WrittenInEpoch {
    /// The epoch of the record that precedes this epoch's first batch, if it exists and is known.
    std::optional<model::LeaderEpoch> epoch_before;
    std::vector<BatchMark> batches;  // Sorted by base offset.
    /// The first offset that was written twice in this epoch because the leader had lost records.
    std::optional<model::Offset> forked_from;

    const BatchMark* find(model::Offset base) const;
    /// Returns the batch that contains the offset.
    const BatchMark* find_around(model::Offset offset) const;
};

/// A range of offsets [begin, end) that a truncation left without records. A gap appears if the
/// truncation point is inside a batch, or inside a range that compaction had emptied.
struct Gap {
    model::Offset begin;
    model::Offset end;
};

/// The checkers' copy of one replica's log, reconstructed from the trace.
struct ReplicaShadow {
    bool exists = false;
    EpochRuns runs;
    /// The records below the log start. A restart restores them if the log start was not durable.
    EpochRuns deleted;
    model::Offset log_start{0};
    model::Offset end{0};
    model::Offset high_watermark{0};
    /// The replica's high watermark before a new leader lowered it. We accept compaction up to this
    /// offset, because the log cleaner may have started while the higher value was valid.
    model::Offset lowered_from{0};
    model::Offset recovery_point{0};
    std::vector<Gap> gaps;  // Sorted by start offset.
    /// The log as it was before a truncation that is not durable yet. A restart may restore the
    /// truncated records. This is possible even if `runs` has no entries, because `runs` omits the
    /// records below the log start offset.
    struct BeforeCut {
        EpochRuns runs;
        model::Offset end;
        std::vector<Gap> gaps;
    };
    std::optional<BeforeCut> before_cut;
    /// True if the log was reset to an empty log, and the reset is not durable yet. If the broker
    /// restarts in this state, it may find any log end offset.
    bool is_restarting = false;
    /// The base offsets of the segments. The list is empty if the segments are unknown.
    std::vector<model::Offset> segments;
    model::Offset cleaned_end{0};  // The end of the compacted part.
    sim::EventId appended_at{0};
    sim::EventId loaded_at{0};
    sim::EventId lost_at{0};  // The restart after which the log was shorter than before.
    /// True if the follower truncated its log only because the leader's log was shorter, without
    /// comparing leader epochs. The remaining records may then differ from the leader's log.
    bool cut_by_length = false;

    /// Sets the log start offset. If the offset increases, the records below it move from `runs` to
    /// `deleted`. If it decreases, records move back from `deleted` to `runs`.
    void move_log_start(model::Offset to);
    /// Returns the log end offset after a restart that finds only the records below `limit`.
    model::Offset end_of_records_below(model::Offset limit) const;
    /// Returns the leader epoch of the last record, if any. Records at the offsets in `removed` are
    /// ignored, because `runs` lists them even if this follower never received them.
    std::optional<model::LeaderEpoch> last_epoch(const RemovedOffsets& removed) const;
    std::optional<model::LeaderEpoch> epoch_at(model::Offset offset) const {
        return std::optional<model::LeaderEpoch>(runs.epoch_at(offset.value()));
    }
};

/// The start of a broker's leadership of a partition.
struct Leadership {
    model::BrokerId leader;
    model::LeaderEpoch epoch;
    model::Offset log_end;  // The end of the new leader's log.
    sim::EventId event;
};

/// The state of one partition and its replicas, as the checkers reconstruct it from the trace. If a
/// topic is deleted and created again, its partitions get new PartitionShadow objects.
struct PartitionShadow {
    /// Identifies the partition among all partitions of the run, starting at 0.
    std::size_t number;
    std::string topic_id;  // Empty if unknown.
    std::string label;     // The name, such as "orders-0".
    std::map<model::BrokerId, ReplicaShadow> replicas = {};
    std::map<model::LeaderEpoch, WrittenInEpoch> epochs = {};
    /// The highest offset up to which any replica has compacted its log. Below this offset, batches
    /// may be missing or may have fewer records than the leader wrote.
    model::Offset cleaned_end = model::Offset(0);
    RemovedOffsets removed = {};
    std::map<model::LeaderEpoch, model::BrokerId> leaders = {};
    std::vector<Leadership> leaderships = {};  // Ordered by time.
    std::optional<Leadership> latest = {};     // The last leadership in the highest epoch.

    /// Finds a replica that has compacted [begin, end), and returns its `runs`, which still list
    /// the records that compaction removed. Returns null if no replica has compacted this range.
    const EpochRuns* runs_before_cleaning(model::Offset begin, model::Offset end) const;
    const ReplicaShadow* find(model::BrokerId broker) const {
        return sim::lookup(replicas, broker);
    }
};

/// The key of a replica: the number of its partition, and its broker.
using ReplicaKey = std::pair<std::size_t, model::BrokerId>;

/// The replica that an event refers to.
struct ReplicaLocation {
    ReplicaLocation(PartitionShadow& of, model::BrokerId on)
        : partition(of), replica(of.find(on)), broker(on), key(of.number, on) {}

    PartitionShadow& partition;
    const ReplicaShadow* replica;  // Null if the replica is not known yet.
    model::BrokerId broker;
    ReplicaKey key;
};

}  // namespace assize::checkers
