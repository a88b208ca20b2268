#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/core/send_value.h"
#include "checkers/state/clients/commits.h"
#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/read_spans.h"
#include "checkers/state/clients/sends.h"
#include "checkers/state/clients/transactions.h"
#include "checkers/state/cluster/written_batches.h"
#include "checkers/state/record_index.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// The record of every send and offset: the requests of users and their results, what leaders wrote
/// and replicas dropped, what readers were given, what consumer groups processed and committed; and
/// what all that adds up to.
///
/// Facts name batches by checksum, where logs speak, and by their users' numbers, where producers
/// do: producer_batch_sent has both, and so connects them. Values connect records with sends. Where
/// a leader alters a batch (LogAppendTime) batch_appended says which checksum it came with. Should
/// it not, acknowledged offsets and delivered records have to do, and a send of which neither is
/// known remains an open question.
///
/// Time is linear in the records. Memory is linear in the batches and in the distinct keys; the
/// records of a batch add a few bytes each (PackedVector).
/// Source: docs/kafka/invariants.md#histories-of-clients.
class Ledger {
public:
    using FactsOfLogs =
        EventOf<model::BatchAppended, model::HighWatermarkMoved, model::LogStartMoved,
                model::LogTruncated, model::BecameLeader, model::LogCreated, model::LogLoaded,
                model::LogTruncationFlushed, model::LogRestarted, model::LogCleaned,
                model::TxnMarkerAppended, model::ProducersExpired, model::SegmentDeleted,
                model::TopicDeleted, sim::HostWiped>;
    using FactsOfSends = EventOf<model::SendInvoked, model::SendEnded, model::ProducerBatchSent,
                                 model::ProducerBatchAcknowledged, model::ProducerBatchRetried,
                                 model::ProducerBatchFailed, model::ProducerBatchSplit>;
    using FactsOfReadSpans =
        EventOf<model::RecordDelivered, model::ReaderAssigned, model::ConsumerPositionSet,
                model::FinalReadEnded, model::RecordProcessed, model::RecordTransformed,
                model::PartitionAssigned, model::PartitionRevoked>;
    using FactsOfTransactions =
        EventOf<model::TransactionBegan, model::TransactionEndBegan, model::TransactionEnded,
                model::MessageSent, model::MessageReceived>;
    using FactsOfCommits =
        EventOf<model::OffsetCommitBegan, model::OffsetCommitEnded, model::OffsetCommitted,
                model::CommittedOffsetRemoved, model::TransactionOffsetSent,
                model::TransactionEnded, model::OffsetPending, model::PendingOffsetsDecided,
                model::CoordinatorLoaded, model::PartitionChanged>;
    using Events = EventOfAll<FactsOfLogs, FactsOfSends, FactsOfReadSpans, FactsOfTransactions,
                              FactsOfCommits, EventOf<sim::ProcessDied, model::ConsumersAwaited>>;

    /// The arguments must outlive this object. The history must get each event first.
    Ledger(const sim::Trace& trace, ClusterHistory& history) : trace_(trace), history_(history) {}
    Ledger(const Ledger&) = delete;
    Ledger& operator=(const Ledger&) = delete;

    /// Returns true if the topic of a partition, "orders-0", may be compacted: its records give way
    /// to later ones of the same key. Without a rule no topic may.
    using CompactionRule = std::function<bool(std::string_view partition)>;
    void set_compaction_rule(CompactionRule rule) { may_compact_ = std::move(rule); }

    /// Returns true if delete.retention.ms has passed for a tombstone that was sent to a partition
    /// at that time. Without a rule it never has.
    using TombstoneRule = std::function<bool(std::string_view partition, sim::Instant sent)>;
    void set_tombstone_rule(TombstoneRule rule) { has_expired_ = std::move(rule); }

    /// Makes up for the facts of brokers, which will not come: see RunConfig::sees_nodes.
    /// The rule returns true for a reader with auto.offset.reset=earliest.
    using EarliestRule = std::function<bool(std::string_view reader)>;
    void decide_from_clients(EarliestRule rule) { resets_to_earliest_ = std::move(rule); }
    bool sees_nodes() const { return !resets_to_earliest_; }
    /// Returns the highest log start that a reader was told. Requires: not sees_nodes().
    std::int64_t log_start_seen(std::uint32_t partition) const;

    /// Calls Commits::set_epoch_lookup().
    void set_epoch_lookup(Commits::EpochLookup lookup) {
        commits_.set_epoch_lookup(std::move(lookup));
    }

    /// It must see the run from its first fact on.
    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }

    const Sends& sends() const { return sends_; }
    const Logs& logs() const { return logs_; }
    const ReadSpans& read_spans() const { return read_spans_; }
    const Commits& commits() const { return commits_; }
    const Transactions& transactions() const { return transactions_; }
    /// Added up when it is first asked for: no fact may come afterwards, unless it is provisional.
    const RecordIndex& record_index() const;

    /// Between these calls the ledger is read although the run will go on, and sees no fact. The
    /// second forgets what was added up. Requires: sees_nodes().
    void begin_provisional() { is_provisional_ = true; }
    void end_provisional();
    bool is_provisional() const { return is_provisional_; }

    /// Returns the outcome of the transaction that a record was in. Requires: as record_index().
    TransactionFate fate_of(const OffsetRow& row) const { return record_index().fate_of(row); }
    TransactionFate fate_of(const RecordLocation& location) const {
        return record_index().fate_of(location);
    }
    /// Whether a consumer that reads only committed transactions gets the record of an offset, now
    /// or later. Requires: as record_index().
    bool is_for_committed_readers(std::uint32_t partition, std::int64_t offset,
                                  const OffsetRow& row) const;

    const std::string& partition_name(std::uint32_t partition) const {
        return partitions_[partition];
    }
    std::uint32_t find_partition(std::string_view name) const { return partitions_.find(name); }
    std::uint32_t partitions() const { return partitions_.size(); }
    const std::string& group_name(std::uint32_t group) const { return groups_[group]; }
    std::uint32_t find_group(std::string_view name) const { return groups_.find(name); }
    /// A topic, a key, or an error.
    const std::string& word(std::uint32_t word) const { return words_[word]; }
    /// As in facts: "producer-1/41".
    std::string name_of(SendRef send) const;

private:
    RecordIndex::Compaction compaction() const;

    const sim::Trace& trace_;
    ClusterHistory& history_;
    Names partitions_;
    Names words_;
    Names groups_;
    Names readers_;
    Transactions transactions_{trace_, words_};
    Sends sends_{trace_, partitions_, words_, transactions_};
    mutable Logs logs_{history_, partitions_, sends_};
    ReadSpans read_spans_{trace_, partitions_, words_, sends_, groups_, readers_};
    Commits commits_{trace_, partitions_, words_, groups_, readers_, transactions_};
    CompactionRule may_compact_;
    TombstoneRule has_expired_;
    EarliestRule resets_to_earliest_;
    bool have_readers_caught_up_ = false;
    bool is_provisional_ = false;
    mutable std::unique_ptr<RecordIndex> record_index_;
};

}  // namespace assize::checkers::state
