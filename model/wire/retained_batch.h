#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/wire/record.h"
#include "model/wire/record_batch_view.h"

namespace assize::model::wire {

// Batches after compaction. Base and last offset, leader epoch, producer and sequence do not
// change, so the end of the log and its producer state stay the same.
// Source: MemoryRecords.filterTo; docs/internals/rules.md#compaction.

/// Returns the batch with only these of its records, at their offsets.
/// `delete_horizon_ms`: the time from which its tombstones, or its marker, may be deleted.
/// Requires: `records` are not empty, and in order.
std::vector<std::byte> retained_batch(const RecordBatchView& batch,
                                      std::span<const RecordView> records,
                                      std::optional<std::int64_t> delete_horizon_ms);

/// Returns the batch without its records.
std::vector<std::byte> emptied_batch(const RecordBatchView& batch);

}  // namespace assize::model::wire
