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
#include "checkers/core/send_value.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks durability.acked-survives: the final read must find each acknowledged record at its
/// offset and with its value. Records may be missing if they were deleted by retention, by
/// DeleteRecords, or together with their topic. Compaction may also remove a record if a later
/// record has the same key, or if the record is an expired tombstone. Each of these deletions must
/// have been due (see DueDeletions).
///
/// If the final read could not reach a record, the result is undecided. However, the record is lost
/// if no replica that can become the leader has the record. Before the run has ended, the checker
/// examines the brokers' logs instead of the final read (see missing_batches.h).
class AckedSurvives final : public PropertyChecker {
public:
    using Events = EventOf<model::SendEnded, model::TopicDeleted, model::ProducerBatchSent,
                           model::ProducerBatchAcknowledged, model::ProducerBatchFailed,
                           model::RecordDelivered, model::FinalReadEnded>;

    /// Requires: The arguments must outlive this object. The ledger must receive each event before
    /// this object does.
    AckedSurvives(const sim::Trace& trace, const state::Ledger& ledger,
                  const PartitionHistory& history)
        : trace_(trace), ledger_(ledger), history_(history) {}

    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }

private:
    /// A compact form of a record's value. A value such as "producer-1/41" is split into a text in
    /// `texts_` and a number. Any other value is stored only as a text.
    struct Value {
        std::uint32_t text = state::kNoNumber;
        std::uint32_t number = state::kNoNumber;

        bool operator==(const Value&) const = default;
    };
    struct Acked {
        std::int64_t offset;
        std::int64_t send;
        sim::EventId event;
        sim::Instant at;
        /// The append that was acknowledged. Its event is kNoEvent if the append is unknown.
        PartitionEvents::Append append;
        Value value;
        state::SendRef ref;
        sim::ProcessId producer;
        std::uint32_t partition;  // An index into `partitions_`.
        std::uint32_t key;        // The record's key, as an argument for Ledger::word().
        std::int32_t acks;
    };
    struct FinalRead {
        std::int64_t from;
        std::int64_t end;
        sim::EventId event;
        std::string reader;
    };
    /// A record that the final read returned.
    struct Read {
        Value value;
        std::uint32_t key = state::kNoNumber;  // An index into `texts_`.
    };
    /// The last acknowledged batch of a producer, and the broker that acknowledged it.
    struct Response {
        std::int64_t begin;
        std::int64_t end;
        std::int32_t broker;
    };
    struct Partition {
        std::map<sim::ProcessId, Response> responses = {};
        state::OffsetMap<Read> read = {};
        std::optional<FinalRead> final_read = {};
        /// True if the topic was deleted. If the partition's name is used again, it gets a new
        /// entry in `partitions_`.
        bool is_deleted = false;
        sim::EventId deleted_at = state::kNoEvent;

        // The following fields are set after the run.
        std::int64_t deleted_below = 0;
        bool is_compacted = false;
        /// For a compacted partition, the highest offset of each key among the records that should
        /// exist.
        std::map<std::string_view, std::int64_t> last_offsets = {};
    };
    struct Lost {
        Acked acked;
        const FinalRead* read;
        /// The value that the final read found at the lost record's offset, if any.
        std::optional<Value> instead;
        /// The election or the deletion that lost the record. Set only if `read` is null.
        sim::EventId election = state::kNoEvent;
        std::optional<EarlyDeletion> early = std::nullopt;
    };
    struct Tally {
        /// The partitions that have records that could not be checked.
        std::set<std::string_view> unread = {};
        /// True if a record that could not be checked was sent with acks=all.
        bool has_unknown_with_all = false;
        std::int64_t acknowledged = 0;
        std::int64_t with_all = 0;  // Acknowledged with acks=all.
        std::int64_t survived = 0;
        std::int64_t deleted = 0;
        std::int64_t also_deleted = 0;  // Deleted records that `acknowledged` does not include.
        std::int64_t too_early = 0;     // The lost records that the cluster has deleted.
        std::string why_unknown = {};
        std::int64_t lost = 0;
        std::int64_t moved = 0;  // The part of `lost` that is in the log at another offset.
        std::int64_t unknown = 0;
    };
    using ByProducerAndPartition = std::pair<sim::ProcessId, std::string>;

    void on(const model::SendEnded& payload, const sim::Event& event);
    void on_batch(const Events& event);
    void on_read(const Events& event);
    void forget_topic(std::string_view topic, sim::EventId event);
    /// Returns the index in `partitions_` of the newest partition that has this name.
    std::uint32_t number_of(std::string_view partition);
    Value value_of(std::string_view text);
    std::string text_of(Value value) const;

    void note_deletions(const RunState& run);
    /// Returns true if the record belongs to an aborted transaction. Compaction removes such
    /// records.
    bool is_aborted(std::uint32_t partition, std::int64_t offset) const;
    std::optional<state::OffsetRow> row_at(std::uint32_t partition, std::int64_t offset) const;
    bool is_compacted_away(const Acked& acked) const;
    /// Counts a record in `tally`. Returns a description of the loss if the record is lost.
    std::optional<Lost> judge(const Acked& acked, const RunState& run, Tally& tally) const;
    /// Checks whether a deleted record had already been lost in an election before the deletion.
    /// The final read cannot detect such a loss. Returns the loss, if any.
    std::optional<Lost> lost_earlier(const Acked& acked) const;
    /// Returns the loss if the offset of the record was acknowledged for another record, too.
    std::optional<Lost> overwritten(const Acked& acked) const;
    Violation violation_of(const Lost& lost, const RunState& run) const;
    void explain(const Lost& lost, const RunState& run, PropertyVerdict& verdict) const;
    Findings so_far(const RunState& run) const;
    void explain(const MissingBatch& missing, const RunState& run, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const state::Ledger& ledger_;
    const PartitionHistory& history_;
    state::Names texts_;
    state::Names names_;  // The names of the entries in `partitions_`.
    std::vector<Partition> partitions_;
    state::PackedVector<Acked> acked_;  // In chronological order.
    /// The broker to which each batch was sent.
    std::map<std::pair<ByProducerAndPartition, std::uint64_t>, std::int32_t> sent_to_;
    std::int64_t without_offset_ = 0;
};

}  // namespace assize::checkers
