#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Finds the partition of __consumer_offsets that stores the state of a group, or the partition of
/// __transaction_state that stores the state of a transactional id.
/// Source: docs/internals/rules.md#coordinators.
class OffsetsTopic {
public:
    using Events = EventOf<model::PartitionChanged>;

    explicit OffsetsTopic(std::string_view name = "__consumer_offsets") : name_(name) {}

    void on_event(const Events& event);

    /// Returns the partition that stores the state of `group`, such as "__consumer_offsets-12".
    /// Returns an empty string if the topic has no partitions yet.
    std::string partition_of(std::string_view group) const;

private:
    std::string name_;
    std::int32_t partitions_ = 0;
};

/// Returns the same hash as Java's String.hashCode(), which uses UTF-16 code units.
/// Requires: `text` must be valid UTF-8.
std::int32_t hash_of_text(std::string_view text);

}  // namespace assize::checkers
