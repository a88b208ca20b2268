#pragma once

#include <rapidcheck.h>

#include <string>
#include <vector>

#include "model/group/assignors/client_assignor.h"
#include "model/group/assignors/server_assignor.h"

namespace assize::model::group {

/// Returns a number in [0, end).
inline std::size_t below(std::size_t end) {
    return *rc::gen::inRange<std::size_t>(0, end);
}

/// Returns up to six topics with up to eight partitions; some have none.
inline PartitionCounts any_partitions() {
    PartitionCounts partitions;
    for (std::size_t i = 0, count = below(7); i < count; ++i) {
        partitions["t" + std::to_string(i)] = static_cast<std::int32_t>(below(9));
    }
    return partitions;
}

/// Returns some of the topics, and sometimes one that does not exist.
inline std::vector<std::string> any_topics(const PartitionCounts& partitions) {
    std::vector<std::string> topics;
    for (const auto& [topic, count] : partitions) {
        if (below(3) != 0) topics.push_back(topic);
    }
    if (below(8) == 0) topics.emplace_back("missing");
    return topics;
}

/// Returns one to nine members without partitions, some of them static. Half of the groups have
/// equal subscriptions.
inline Subscriptions any_subscriptions(const PartitionCounts& partitions) {
    const bool alike = below(2) == 0;
    const auto shared = any_topics(partitions);
    Subscriptions subscriptions;
    for (std::size_t i = 0, count = below(9) + 1; i < count; ++i) {
        MemberSubscription subscription;
        subscription.topics = alike ? shared : any_topics(partitions);
        if (below(4) == 0) subscription.instance_id = "i" + std::to_string(10 - i);
        subscriptions["m" + std::to_string(i)] = subscription;
    }
    return subscriptions;
}

}  // namespace assize::model::group
