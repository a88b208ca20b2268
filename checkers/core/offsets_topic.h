#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The topic of a kind of coordinators: which of its partitions has the state of a group, or of a
/// transactional id. Source: docs/kafka/rules.md#coordinators.
class OffsetsTopic {
public:
    using Events = EventOf<model::PartitionChanged>;

    explicit OffsetsTopic(std::string_view name = "__consumer_offsets") : name_(name) {}

    void on_event(const Events& event);

    /// Returns such as "__consumer_offsets-12", or an empty text if the topic has no partitions
    /// yet.
    std::string partition_of(std::string_view group) const;

private:
    std::string name_;
    std::int32_t partitions_ = 0;
};

/// Returns the hash of a text as Java has it: over its UTF-16 units. Requires: valid UTF-8.
std::int32_t hash_of_text(std::string_view text);

}  // namespace assize::checkers
