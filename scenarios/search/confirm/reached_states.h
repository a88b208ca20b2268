#pragma once

// A run without the anomaly says something about a release only if its faults met the same state as
// in a run with the anomaly.

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "reports/trace/event_log.h"

namespace assize::scenarios::confirm {

/// The state of a partition without the ids of brokers, because Kafka places replicas at random.
struct PartitionShape {
    std::string topic;
    std::int64_t replicas;
    std::int64_t in_sync;
    bool has_leader;
    auto operator<=>(const PartitionShape&) const = default;
};

/// For the index of each fault that began, the shapes that the partitions had at that moment.
/// Kafka's internal topics are left out.
using ReachedStates = std::map<std::int64_t, std::set<PartitionShape>>;

ReachedStates states_at_faults(const reports::EventLog& log);

/// Describes the first state of `wanted` that `reached` lacks, or returns an empty string.
std::string missed_state(const ReachedStates& wanted, const ReachedStates& reached);

}  // namespace assize::scenarios::confirm
