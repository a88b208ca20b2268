#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "model/types.h"

namespace assize::scenarios::serve {

/// Finds the time for which records waited inside a real producer, from their timestamps. An
/// application may set any timestamp, and its clock may differ from the cluster's. A timestamp
/// therefore counts only if it lies between a batch with a current timestamp and the partition's
/// next batch. All times are milliseconds of the cluster's wall clock.
class BufferTimes {
public:
    /// A period without a new batch for a partition.
    struct Gap {
        std::int64_t from;
        std::optional<std::int64_t> to = std::nullopt;  // Empty if the last batch was current.

        bool contains(std::int64_t timestamp) const { return from <= timestamp && timestamp <= to; }
    };

    /// Must be called for the first attempt of each batch, with the timestamp of its first record.
    /// Returns the period in which timestamps count, unless the batch has not waited.
    std::optional<Gap> on_batch(const model::TopicPartition& partition, std::int64_t timestamp,
                                std::int64_t now) {
        if (now - kCurrentMs <= timestamp && timestamp <= now + kCurrentMs) {
            gaps_.insert_or_assign(partition, Gap{timestamp});
            first_current_ = first_current_.value_or(timestamp);
            return std::nullopt;
        }
        if (!first_current_) return std::nullopt;
        Gap& gap = gaps_.try_emplace(partition, Gap{*first_current_}).first->second;
        gap.to = gap.to.value_or(now);
        return gap.contains(timestamp) ? std::optional(gap) : std::nullopt;
    }

private:
    static constexpr std::int64_t kCurrentMs = 250;  // This allows for the usual linger.ms.

    std::optional<std::int64_t> first_current_;
    std::map<model::TopicPartition, Gap> gaps_;
};

}  // namespace assize::scenarios::serve
