#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace assize::checkers {

/// The state of one producer in a log.
struct ProducerMemory {
    std::int64_t epoch;
    /// The last sequence number in `epoch`.
    std::optional<std::int64_t> last_sequence = std::nullopt;
    /// The coordinator epoch of the last marker.
    std::optional<std::int64_t> coordinator_epoch = std::nullopt;
    /// The first offset of the open transaction.
    std::optional<std::int64_t> txn_first_offset = std::nullopt;

    bool operator==(const ProducerMemory&) const = default;
};

/// Formats a state, such as "epoch 0, sequence 9, a transaction from 40 on". Returns "nothing" if
/// `memory` is empty.
std::string to_string(const std::optional<ProducerMemory>& memory);

/// The fields of a batch that affect its producer's state.
struct ProducerStep {
    enum class Kind : std::uint8_t { kData, kTransactional, kControl, kMarker };
    std::int64_t base;
    std::int32_t count;  // The number of offsets.
    /// The batch's last sequence number, or -1 if the batch has no sequence numbers.
    std::int32_t last_sequence;
    std::int32_t coordinator_epoch = -1;  // Set only for transaction markers.
    std::int16_t epoch = 0;
    Kind kind = Kind::kData;

    std::int64_t end() const { return base + count; }
};

/// Updates a producer's state (`memory`) with one batch. A new producer epoch resets the sequence
/// number, and a marker ends the transaction.
/// Source: Kafka, ProducerStateEntry and ProducerAppendInfo.
void remember(std::optional<ProducerMemory>& memory, const ProducerStep& step);

/// All batches of one producer in a log. Memory: 24 bytes per batch.
class ProducerHistory {
public:
    void add(const ProducerStep& step) { steps_.push_back(step); }
    /// Turns the last batch into a transaction marker. Returns false if the last batch does not
    /// start at `base`.
    bool mark(std::int64_t base, std::int32_t coordinator_epoch);
    /// Removes the batches that end above `end`.
    void cut(std::int64_t end);
    std::size_t size() const { return steps_.size(); }
    const ProducerStep& last() const { return steps_.back(); }

    /// Returns the state after all batches.
    std::optional<ProducerMemory> fold() const;

    /// Describes which batches may be missing from the disk when a broker rebuilds a producer's
    /// state.
    struct Missing {
        /// Any number of the oldest batches may be missing, as long as they start below this
        /// offset.
        std::int64_t first_below = 0;
        /// Any batch that starts below this offset may be missing, because the log was compacted.
        std::int64_t any_below = 0;
        /// Transaction markers below this offset may be empty batches, because compaction removes a
        /// marker's record.
        std::int64_t markers_below = 0;
    };
    /// Returns true if a broker could rebuild the state `memory` from this producer's batches,
    /// given that the batches described by `missing` may be absent.
    bool allows(const std::optional<ProducerMemory>& memory, const Missing& missing) const;

private:
    std::vector<ProducerStep> steps_;  // Sorted by base offset.
};

}  // namespace assize::checkers
