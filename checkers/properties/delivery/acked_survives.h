#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/partition_events.h"
#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "model/facts.h"

namespace assize::checkers {

/// durability.acked-survives: the final read finds each acknowledged record at its offset and with
/// its value. Exceptions are records that were deleted (by retention, DeleteRecords, or with their
/// topic), or compacted: then a later record has the key, or it is an expired tombstone.
///
/// Undecided if a partition with acknowledged records was not read to its end.
class AckedSurvives final : public PropertyChecker {
public:
    using Events = EventOfAll<
        PartitionEvents::Events,
        EventOf<model::SendInvoked, model::SendEnded, model::TopicDeleted, model::ProducerBatchSent,
                model::ProducerBatchAcknowledged, model::ProducerBatchFailed,
                model::RecordDelivered, model::FinalReadEnded>>;

    /// Requires: the arguments outlive this object; the ledger handles each event.
    AckedSurvives(const sim::Trace& trace, const ledger::Ledger& ledger)
        : trace_(trace), ledger_(ledger), partition_events_(trace) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;

private:
    struct Acked {
        std::int64_t offset;
        std::int64_t send;
        std::string value;
        std::optional<std::string> key;
        sim::ProcessId producer;
        std::int8_t acks;
        sim::EventId event;
        sim::Instant at;
        std::optional<PartitionEvents::Append> append;  // The append that was acknowledged.
    };
    struct FinalRead {
        std::int64_t from;
        std::int64_t end;
        sim::EventId event;
        std::string reader;
    };
    /// A record that the reader got.
    struct Read {
        std::string value;
        std::optional<std::string> key;
    };
    struct Partition {
        std::vector<Acked> acked = {};
        std::map<std::int64_t, Read> read = {};  // By offset.
        std::optional<FinalRead> final_read = {};
    };
    struct Open {
        std::int8_t acks = -1;
        std::optional<std::string> key = std::nullopt;
    };
    using OffsetsByKey = std::map<std::string_view, std::int64_t>;
    /// The last acknowledged batch of a producer, and the broker that acknowledged it.
    struct Answer {
        std::int64_t begin;
        std::int64_t end;
        std::int32_t broker;
    };
    struct Lost {
        const std::string* partition;
        const Acked* acked;
        const FinalRead* read;
        std::optional<std::string> instead;        // The record that the reader found there.
        sim::EventId election = ledger::kNoEvent;  // If `read` is null: it lost the record.
    };
    /// All records that were lost or could not be checked.
    struct Tally {
        std::vector<Lost> lost;
        std::vector<const std::string*> unread;  // Partitions with records of acks=all.
        std::int64_t with_all = 0;               // Acknowledged with acks=all.
        std::int64_t survived = 0;
        std::int64_t deleted = 0;
        std::int64_t unknown = 0;
    };
    using ByProducerAndPartition = std::pair<sim::ProcessId, std::string>;

    void on(const model::SendEnded& fact, const sim::Event& event);
    void on_batch(const Events& event);
    void on_read(const Events& event);
    void forget_topic(std::string_view topic);

    OffsetsByKey last_offsets(const std::string& name, const Partition& partition) const;
    /// Returns true for records of aborted transactions, which compaction removes.
    bool is_aborted(const std::string& partition, std::int64_t offset) const;
    const ledger::OffsetRow* row_at(const std::string& partition, std::int64_t offset) const;
    void judge(const std::string& name, const Partition& partition, const RunState& run,
               Tally& tally) const;
    /// Adds a record that no final read can find, if an election had lost it before it was deleted.
    /// Only for real clients: test suites delete their topics. Returns true if it was added.
    bool add_if_lost_earlier(const std::string& name, const Acked& acked, const RunState& run,
                             Tally& tally) const;
    Violation violation_of(const Lost& lost, const RunState& run) const;
    void explain(const Lost& lost, const RunState& run, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const ledger::Ledger& ledger_;
    PartitionEvents partition_events_;
    std::map<std::string, Partition, std::less<>> partitions_;
    std::multimap<std::string, std::vector<Acked>> of_deleted_topics_;  // By partition.
    std::map<std::pair<sim::ProcessId, std::int64_t>, Open> open_;      // By producer and send.
    std::map<std::pair<ByProducerAndPartition, std::uint64_t>, std::int32_t> sent_to_;  // By batch.
    std::map<ByProducerAndPartition, Answer> answers_;
    std::int64_t without_offset_ = 0;
};

}  // namespace assize::checkers
