#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/control_batch.h"
#include "model/wire/record_batch_builder.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::kraft {

/// Whether records can be split into several batches, of which only some may be committed.
enum class Atomicity : std::uint8_t { kAnyBatches, kOneBatch };

/// Offsets of records if they are committed.
struct AppendedAt {
    Offset first;
    Offset last;

    bool operator==(const AppendedAt&) const = default;
};

/// Reason why no record was appended.
enum class RaftAppendError : std::uint8_t {
    kNotLeader,      // Not leader in that epoch, or about to resign.
    kTooLarge,       // A record or an atomic batch exceeds RaftOptions::batch_bytes_max.
    kTooMuchQueued,  // The disk or the quorum is too slow: retry later.
};

/// Batches that a leader has to append in one epoch. Offsets are assigned when records are
/// added. A batch lingers until the linger time is over, it is full, or a control record is
/// added.
/// Source: BatchAccumulator. Not on disk: the leader writes the result of drain().
class BatchAccumulator {
public:
    struct Options {
        LeaderEpoch epoch;
        Offset base_offset;  // End of the leader's log.
        sim::Duration linger;
        std::int32_t batch_bytes_max;
        std::size_t queued_bytes_max = 64u << 20;
    };
    explicit BatchAccumulator(const Options& options)
        : options_(options), next_(options.base_offset) {}

    LeaderEpoch epoch() const { return options_.epoch; }

    struct Now {
        sim::MonotonicInstant instant;
        std::int64_t wall_ms;
    };
    /// Fails: kTooLarge, kTooMuchQueued; then no record was added. Requires: at least one record.
    sim::Result<AppendedAt, RaftAppendError> append(const std::vector<wire::Bytes>& records,
                                                    Atomicity atomicity, const Now& now);
    /// Adds a batch with one control record, which does not linger.
    void append_control(const wire::ControlMessage& message, const Now& now);

    /// Returns when drain() is due; none if there is no batch.
    std::optional<sim::MonotonicInstant> due() const;
    /// Removes and returns all batches, in order.
    std::vector<std::vector<std::byte>> drain();

private:
    void add(const wire::Bytes& record, std::size_t size, const Now& now);
    void close_open_batch();

    Options options_;
    Offset next_;  // Offset of the next record.
    std::deque<std::vector<std::byte>> complete_;
    std::optional<wire::RecordBatchBuilder> open_;
    std::size_t queued_bytes_ = 0;
    std::optional<sim::MonotonicInstant> due_;
};

}  // namespace assize::model::kraft
