#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/config/parse.h"

namespace assize::scenarios {

/// The limit for one topic. No machine has memory for so many: it only refuses absurd files early.
inline constexpr std::int32_t kPartitionsMost = 1'000'000;

/// A topic to create.
struct TopicPlan {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = 3;
    /// The brokers of each partition, the preferred leader first. Empty: the controller chooses.
    std::vector<std::vector<std::int32_t>> assignment = {};
    model::config::Settings config = {};
    bool operator==(const TopicPlan&) const = default;
};

}  // namespace assize::scenarios
