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
#include "model/facts.h"

namespace assize::checkers {

/// durability.acked-survives: the final read finds each acknowledged record at its offset and with
/// its value. Exceptions are records that were deleted (by retention, DeleteRecords, or with their
/// topic), or compacted: then a later record has the key, or it is an expired tombstone.
///
/// A record that the final read could not reach is undecided, unless no replica that can lead has
/// it. While the run goes on, the logs of the brokers take the place of the final read
/// (missing_batches.h).
class AckedSurvives final : public PropertyChecker {
public:
    using Events = EventOf<model::SendEnded, model::TopicDeleted, model::ProducerBatchSent,
                           model::ProducerBatchAcknowledged, model::ProducerBatchFailed,
                           model::RecordDelivered, model::FinalReadEnded>;

    /// Requires: the arguments outlive this object; the ledger has seen each event before.
    AckedSurvives(const sim::Trace& trace, const state::Ledger& ledger,
                  const PartitionHistory& history)
        : trace_(trace), ledger_(ledger), history_(history) {}

    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }

private:
    /// The value "producer-1/41" as a text in `texts_` and a number; any other as a text alone.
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
        PartitionEvents::Append append;  // That was acknowledged; without an event if unknown.
        Value value;
        state::SendRef ref;
        sim::ProcessId producer;
        std::uint32_t partition;  // In `partitions_`.
        std::uint32_t key;        // A word of the ledger.
        std::int32_t acks;
    };
    struct FinalRead {
        std::int64_t from;
        std::int64_t end;
        sim::EventId event;
        std::string reader;
    };
    /// A record that the reader got.
    struct Read {
        Value value;
        std::uint32_t key = state::kNoNumber;  // In `texts_`.
    };
    /// The last acknowledged batch of a producer, and the broker that acknowledged it.
    struct Answer {
        std::int64_t begin;
        std::int64_t end;
        std::int32_t broker;
    };
    struct Partition {
        std::map<sim::ProcessId, Answer> answers = {};
        state::OffsetMap<Read> read = {};
        std::optional<FinalRead> final_read = {};
        bool is_deleted = false;  // With its topic. Its name refers to a later one.

        // Known after the run.
        std::int64_t deleted_below = 0;
        bool is_compacted = false;
        /// If it is compacted: the last offset of each key, among records that should exist.
        std::map<std::string_view, std::int64_t> last_offsets = {};
    };
    struct Lost {
        Acked acked;
        const FinalRead* read;
        std::optional<Value> instead;             // The record that the reader found there.
        sim::EventId election = state::kNoEvent;  // If `read` is null: it lost the record.
    };
    struct Tally {
        std::set<std::string_view> unread = {};  // Partitions with unknown records.
        bool has_unknown_with_all = false;       // One of those records had acks=all.
        std::int64_t acknowledged = 0;
        std::int64_t with_all = 0;  // Acknowledged with acks=all.
        std::int64_t survived = 0;
        std::int64_t deleted = 0;
        std::int64_t lost = 0;
        std::int64_t unknown = 0;
    };
    using ByProducerAndPartition = std::pair<sim::ProcessId, std::string>;

    void on(const model::SendEnded& fact, const sim::Event& event);
    void on_batch(const Events& event);
    void on_read(const Events& event);
    void forget_topic(std::string_view topic);
    /// Returns the index in `partitions_` of the latest partition with that name.
    std::uint32_t number_of(std::string_view partition);
    Value value_of(std::string_view text);
    std::string text_of(Value value) const;

    void note_deletions(const RunState& run);
    /// Returns true for records of aborted transactions, which compaction removes.
    bool is_aborted(std::uint32_t partition, std::int64_t offset) const;
    std::optional<state::OffsetRow> row_at(std::uint32_t partition, std::int64_t offset) const;
    bool is_compacted_away(const Acked& acked) const;
    /// Counts a record, and returns it if it is lost.
    std::optional<Lost> judge(const Acked& acked, const RunState& run, Tally& tally) const;
    /// Returns a record that no final read can find, if an election had lost it before it was
    /// deleted. Only for real clients: test suites delete their topics.
    std::optional<Lost> lost_earlier(const Acked& acked, const RunState& run) const;
    Violation violation_of(const Lost& lost, const RunState& run) const;
    void explain(const Lost& lost, const RunState& run, PropertyVerdict& verdict) const;
    Findings so_far(const RunState& run) const;
    void explain(const MissingBatch& missing, const RunState& run, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const state::Ledger& ledger_;
    const PartitionHistory& history_;
    state::Names texts_;
    state::Names names_;  // Of `partitions_`.
    std::vector<Partition> partitions_;
    state::PackedVector<Acked> acked_;  // In order of time.
    std::map<std::pair<ByProducerAndPartition, std::uint64_t>, std::int32_t> sent_to_;  // By batch.
    std::int64_t without_offset_ = 0;
};

}  // namespace assize::checkers
