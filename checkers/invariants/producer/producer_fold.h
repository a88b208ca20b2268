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
    std::optional<std::int64_t> last_sequence = std::nullopt;      // In that epoch.
    std::optional<std::int64_t> coordinator_epoch = std::nullopt;  // Of the last marker.
    std::optional<std::int64_t> txn_first_offset = std::nullopt;   // Of the open transaction.

    bool operator==(const ProducerMemory&) const = default;
};

/// Formats a state: "epoch 0, sequence 9, a transaction from 40 on", or "nothing" if unset.
std::string to_string(const std::optional<ProducerMemory>& memory);

/// The part of a producer's batch that affects its state.
struct ProducerStep {
    enum class Kind : std::uint8_t { kData, kTransactional, kControl, kMarker };
    std::int64_t base;
    std::int32_t count;                   // Number of offsets.
    std::int32_t last_sequence;           // -1: none.
    std::int32_t coordinator_epoch = -1;  // Only for markers.
    std::int16_t epoch = 0;
    Kind kind = Kind::kData;

    std::int64_t end() const { return base + count; }
};

/// Adds a batch to the state. A new epoch resets the sequence, and a marker ends the transaction.
/// Source: Kafka, ProducerStateEntry and ProducerAppendInfo.
void remember(std::optional<ProducerMemory>& memory, const ProducerStep& step);

/// All batches of one producer in a log. Memory: 24 bytes per batch.
class ProducerHistory {
public:
    void add(const ProducerStep& step) { steps_.push_back(step); }
    /// Marks the last batch as the end of a transaction. Returns false if it is not at that offset.
    bool mark(std::int64_t base, std::int32_t coordinator_epoch);
    /// Removes the batches that end above `end`.
    void cut(std::int64_t end);
    std::size_t size() const { return steps_.size(); }
    const ProducerStep& last() const { return steps_.back(); }

    /// Returns the state after all batches.
    std::optional<ProducerMemory> fold() const;

    /// The batches that may be missing in the files from which a state is rebuilt.
    struct Missing {
        std::int64_t first_below = 0;    // Any number of first batches that begin below.
        std::int64_t any_below = 0;      // Any batches that begin below: it was compacted.
        std::int64_t markers_below = 0;  // The content of markers below: compaction empties them.
    };
    /// Returns true if `memory` can result from the batches in the files.
    bool allows(const std::optional<ProducerMemory>& memory, const Missing& missing) const;

private:
    std::vector<ProducerStep> steps_;  // By base.
};

}  // namespace assize::checkers
