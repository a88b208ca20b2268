#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/coordinator_records.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks two rules about committed offsets. First, an OffsetFetch with requireStable must return
/// no offset while the partition has a pending offset in an open transaction. Second, a coordinator
/// must load the right number of committed offsets from __consumer_offsets. The checker computes
/// that number from the records in the log. An offset in a transaction counts as committed once the
/// commit marker is written.
///
/// Compaction removes an offset once a later record has replaced it. If a fault then destroys the
/// later record, a coordinator may or may not find the earlier offset.
///
/// Memory: 32 bytes for each committed offset, and 90 more bytes if it is in a transaction.
class OffsetsChecker {
public:
    using Events = EventOfAll<
        OffsetsTopic::Events,
        EventOf<model::OffsetCommitted, model::CommittedOffsetRemoved, model::OffsetPending,
                model::PendingOffsetsDecided, model::CommittedOffsetFetched,
                model::CoordinatorLoaded, model::LogCleaned>>;

    OffsetsChecker(PartitionHistory& shadows, Violations& violations)
        : shadows_(shadows), violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Record {
        /// The offset in __consumer_offsets of the record, or of the marker that committed it.
        std::int64_t written_at;
        std::int64_t stored_at;  // The offset of the record itself.
        sim::EventId event;
        std::int32_t coordinator_epoch;
        bool is_tombstone;
        bool is_compacted = false;  // True if the cleaner of some replica has removed the record.
    };
    /// An offset in an open transaction.
    struct Pending {
        std::string partition;
        std::int64_t producer_id;
        std::int64_t written_at;  // The record's offset in __consumer_offsets.
        std::int32_t coordinator_epoch;
        sim::EventId event;
    };
    /// An offset whose transaction has ended with a marker. The offset becomes pending again if a
    /// coordinator loads a log that does not contain the marker.
    struct Decided {
        Pending offset;
        std::int64_t written_at;  // The offset of the marker.
        std::int32_t coordinator_epoch;
    };
    struct Log {
        /// The epoch of the last coordinator that loaded this log.
        std::int32_t coordinator_epoch = -1;
        std::map<std::pair<std::string, std::string>, CoordinatorRecords<Record>> records = {};
    };

    Log& log_of(std::string_view group);
    void follow_epoch(std::string_view group, std::int32_t epoch);
    void reload_pending(const std::string& group, const EpochRuns& log, std::int64_t end);
    /// Requires: `event` is an OffsetCommitted or a CommittedOffsetRemoved event.
    template <class F>
    void add(const F& event, bool is_tombstone);
    void add(const model::OffsetPending& event);
    void remove_pending(const model::CommittedOffsetRemoved& event);
    void decide(const model::PendingOffsetsDecided& event);
    void decide_in_old_log(const model::PendingOffsetsDecided& event);
    void add_decision(const Pending& offset, const model::PendingOffsetsDecided& event,
                      std::int32_t marker_epoch);
    void compact(const model::LogCleaned& event, const PartitionShadow& partition);
    void check(const model::CommittedOffsetFetched& event);
    void check(const model::CoordinatorLoaded& event);

    PartitionHistory& shadows_;
    Violations& violations_;
    OffsetsTopic topic_;
    std::map<std::string, std::string, std::less<>> partition_of_;             // By group.
    std::map<std::string, Log, std::less<>> logs_;                             // By partition.
    std::map<std::string, CoordinatorRecords<Pending>, std::less<>> pending_;  // By group.
    std::map<std::string, CoordinatorRecords<Decided>, std::less<>> decided_;  // By group.
};

}  // namespace assize::checkers
