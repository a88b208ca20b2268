#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "model/log/cleaner/cleaned_transactions.h"
#include "model/log/cleaner/offset_map.h"
#include "model/log/producer_states.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/result.h"

namespace assize::model::log {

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
/// Source: Cleaner.cleanInto, MemoryRecords.filterTo; docs/kafka/rules.md#compaction.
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
