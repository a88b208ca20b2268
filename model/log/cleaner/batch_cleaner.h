#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/log/producer_states.h"
#include "model/log/segment_index.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/result.h"

namespace assize::model::log {

/// The last offset of each key in a part of a log.
/// Source: SkimpyOffsetMap. Departs: stores the keys instead of their hashes, so that there are no
/// collisions.
class OffsetMap {
public:
    using Key = std::span<const std::byte>;

    /// Returns a map for as many keys as fit into Kafka's buffer
    /// (`log.cleaner.dedupe.buffer.size`).
    static OffsetMap of_buffer(std::int64_t bytes);
    explicit OffsetMap(std::size_t capacity) : capacity_(capacity) {}

    /// Stores the offset of a record with that key. Returns false, and stores nothing, if the key
    /// is new and the map is full. Requires: offsets come in order.
    [[nodiscard]] bool put(Key key, Offset offset);
    /// Sets the end of the part that the map covers.
    void set_end(Offset end) { end_ = end; }

    Offset end() const { return end_; }
    std::optional<Offset> last_offset_of(Key key) const;
    std::size_t size() const { return offsets_.size(); }

private:
    static std::string_view text(Key key) {
        return {reinterpret_cast<const char*>(key.data()), key.size()};
    }

    std::size_t capacity_;
    Offset end_{0};
    std::map<std::string, Offset, std::less<>> offsets_;
};

/// Tracks the transactions of the batches that a cleaner processes in offset order: finds batches
/// of aborted transactions, and markers whose transaction has no batches left.
/// Source: CleanedTransactionMetadata.
class CleanedTransactions {
public:
    /// Adds an aborted transaction. Requires: all that end at or above the first batch are added
    /// before it, since a marker may be in a later segment than the batches of its transaction.
    void add_aborted(const TxnEntry& aborted);

    /// Processes the next batch. Returns true if its records are not needed: they were aborted, or
    /// the batch is a marker whose transaction has no batches left.
    bool pass(const wire::RecordBatchView& batch);

    /// Returns the aborted transactions whose markers were retained since the last call. They
    /// belong in the transaction index of the cleaned segment.
    std::vector<TxnEntry> take_kept();

private:
    struct Aborted {
        TxnEntry entry;
        bool has_batches = false;
    };
    void begin_aborted_up_to(Offset offset);
    bool pass_data(const wire::RecordBatchView& batch);
    bool pass_marker(const wire::RecordBatchView& batch);

    std::multimap<Offset, TxnEntry> ahead_;  // By first offset.
    std::map<ProducerId, Aborted> aborted_;
    std::set<ProducerId> committed_;
    std::vector<TxnEntry> kept_;
};

/// The parameters of a round of cleaning.
struct CleaningRules {
    const OffsetMap& last_offsets;
    const std::map<ProducerId, ProducerState>& producers;  // Their last batches stay.
    Offset round_end;  // The last batch below it stays: it marks where the next segment continues.
    std::int64_t now_ms;
    std::int64_t delete_retention_ms;
    std::optional<PlantedBug> bug = std::nullopt;
};

/// Decides which records of a log are retained, batch by batch: the last one of each key, and
/// tombstones until delete.retention.ms after the first cleaning that retained them.
/// Source: Cleaner.cleanInto, MemoryRecords.filterTo; docs/internals/rules.md#compaction.
class BatchCleaner {
public:
    /// Requires: `rules` outlives this object.
    explicit BatchCleaner(const CleaningRules& rules) : rules_(rules) {}

    /// The aborted transactions of the next batches are added here, and the retained ones taken
    /// from here.
    CleanedTransactions& transactions() { return transactions_; }

    /// Returns the next batch without the removed records, or nothing if the whole batch is
    /// removed. Valid until the next call. Requires: batches come in offset order. Fails: if the
    /// records cannot be read.
    sim::Result<std::span<const std::byte>, wire::BatchError> clean(
        const wire::RecordBatchView& batch);

private:
    bool stays_empty(const wire::RecordBatchView& batch) const;
    bool stays(const wire::RecordBatchView& batch, const wire::RecordView& record) const;
    bool is_past_horizon(const wire::RecordBatchView& batch) const;
    std::span<const std::byte> rewritten(std::vector<std::byte> bytes);

    const CleaningRules& rules_;
    CleanedTransactions transactions_;
    std::vector<std::byte> rewritten_;
};

}  // namespace assize::model::log
