#pragma once

#include <optional>
#include <set>
#include <string>

#include "model/client/consumer/committed_positions.h"
#include "model/client/consumer/group/owned_partitions.h"
#include "model/client/consumer/offset_commits.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/coordinator.h"
#include "model/client/metadata.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "sim/sync/task_group.h"

namespace assize::model::client {

/// The topics that a consumer subscribes to: by name, or by a regular expression.
struct Subscription {
    std::set<std::string> topics = {};  // With a pattern: known matching topics.
    std::optional<std::string> pattern = std::nullopt;
    RebalanceListener* listener = nullptr;  // Null if the application has none.
};

/// The parts of a consumer that its membership in a group uses. They outlive the membership.
struct GroupContext {
    const config::ConsumerConfig& config;
    Coordinator& coordinator;
    Metadata& metadata;
    Assignment& assignment;
    Subscription& subscription;
    OwnedPartitions& owned;
    OffsetCommits& commits;
    sim::TaskGroup& tasks;
    std::optional<PlantedBug> bug;
};

}  // namespace assize::model::client
