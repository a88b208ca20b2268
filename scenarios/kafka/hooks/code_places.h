#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/plan/faults/kafka_faults.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// A place in Kafka's code at which a thread can be stalled.
struct CodePlace {
    enum class Kind : std::uint8_t { kLock, kBeforeHandOver, kAfterHandOver };

    std::string type;    // The class with its package, such as "kafka.cluster.Partition".
    std::string method;  // For a lambda, this is the method that contains it.
    std::int32_t line = 0;
    Kind kind = Kind::kLock;

    /// Returns a text such as "at line 593 of Partition.makeLeader, before it takes a lock".
    std::string in_words() const;
};

/// Returns the places of rewritten jars. The index of a place is its number in Hooks.java.
std::vector<CodePlace> places_of(const Distribution& rewritten);

/// Returns the numbers of the places that a fault names.
/// Fails: There is no such place. The message lists the nearest ones.
sim::Result<std::vector<std::size_t>, std::string> find_places(const std::vector<CodePlace>& places,
                                                               const fault::StallThread& fault);

}  // namespace assize::scenarios::real
