#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "model/log/log_types.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/time.h"

namespace assize::model::log {

/// The number of batches for which a log recognises a duplicate.
inline constexpr std::size_t kBatchesRemembered = 5;

/// A batch of an idempotent producer that is kept to recognise duplicates.
struct BatchMetadata {
    Sequence first_sequence;
    Sequence last_sequence;
    Offset first_offset;
    Offset last_offset;
    std::int64_t timestamp_ms;

    bool operator==(const BatchMetadata&) const = default;
};

/// The state of one producer id in a log.
struct ProducerState {
    ProducerEpoch epoch;
    std::deque<BatchMetadata> batches = {};  // The last few of this epoch, the oldest first.
    std::optional<std::int32_t> coordinator_epoch = std::nullopt;  // Of the last marker.
    std::int64_t last_timestamp_ms = -1;
    std::optional<Offset> txn_first_offset = std::nullopt;  // Of the transaction that is open.

    bool operator==(const ProducerState&) const = default;
};

/// A transaction whose marker is in the log.
struct CompletedTxn {
    enum class Outcome : std::uint8_t { kCommitted, kAborted };
    ProducerId producer_id;
    Offset first_offset;
    Offset last_offset;  // The marker's.
    Outcome outcome;
};

/// The last sequence numbers and the open transactions of all producers of a log. It follows from
/// the batches of the log. It is kept in memory, and can be written as a snapshot.
/// producer_rules.h checks a batch against it before the batch is appended.
/// Source: ProducerStateManager, ProducerAppendInfo.
class ProducerStates {
public:
    /// Updates the state for a batch of the log. Returns the transaction that it completed, if any.
    std::optional<CompletedTxn> update(const wire::RecordBatchView& batch);
    /// The marker of a completed transaction stays unstable until the high watermark is above.
    void on_high_watermark(Offset high_watermark);
    /// Adds the completed transactions above the high watermark, which snapshots lack, from another
    /// state of the same log.
    void add_unreplicated(const ProducerStates& other);
    /// Returns the first offset that a read_committed reader must not see, if there is one.
    std::optional<Offset> first_unstable_offset() const;
    /// Returns the last stable offset for the entry of `completed` in the transaction index.
    Offset last_stable_offset_after(const CompletedTxn& completed) const;

    /// Removes producers that were idle for that long and have no open transaction. Returns them.
    std::vector<ProducerId> remove_expired(std::int64_t now_ms, sim::Duration expiration);
    void clear();

    const std::map<ProducerId, ProducerState>& producers() const { return producers_; }
    /// Returns null if the producer is not known.
    const ProducerState* find(ProducerId id) const;
    bool empty() const { return producers_.empty(); }

    /// Returns the content of a snapshot file, version 1. It has the last batch of each producer.
    std::vector<std::byte> snapshot() const;
    /// Drops all batches but the last of each producer, as a snapshot does.
    void keep_last_batches();
    /// Returns nothing if the bytes are not a snapshot, or its checksum is wrong.
    static std::optional<ProducerStates> from_snapshot(std::span<const std::byte> bytes);

private:
    std::optional<CompletedTxn> update_by_marker(ProducerState& state,
                                                 const wire::RecordBatchView& batch);
    void update_by_data(ProducerState& state, const wire::RecordBatchView& batch);

    std::map<ProducerId, ProducerState> producers_;
    std::map<Offset, ProducerId> ongoing_;   // Open transactions, by first offset.
    std::map<Offset, Offset> unreplicated_;  // Completed ones: first offset to marker.
};

}  // namespace assize::model::log
