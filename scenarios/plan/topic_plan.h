#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/config/parse.h"

namespace assize::scenarios {

/// The maximum number of partitions in one topic. No machine has enough memory to simulate this
/// many, so the limit only serves to reject absurd files early.
inline constexpr std::int32_t kMaxPartitions = 1'000'000;

/// A topic to create.
struct TopicPlan {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = 3;
    /// The brokers of each partition, with the preferred leader first. If this is empty, the
    /// controller chooses the brokers.
    std::vector<std::vector<std::int32_t>> assignment = {};
    model::config::Settings config = {};
    bool operator==(const TopicPlan&) const = default;
};

}  // namespace assize::scenarios
