#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Tracks the Metadata responses of brokers that have cached only some partitions of a topic since
/// they started. Only brokers in ZooKeeper mode learn the partitions one by one.
class IncompleteTopics {
public:
    using Events = EventOf<model::PartitionMetadataCached, model::MessageSent, sim::ProcessDied>;

    void on_event(const Events& event);

    /// Returns the first such response, by its receiver and the topic.
    const std::map<std::pair<sim::HostId, std::string>, sim::EventId>& responses() const {
        return responses_;
    }

private:
    using Partitions = std::map<std::string, std::set<std::int32_t>>;  // By topic.

    Partitions known_;  // What any broker has cached.
    std::map<sim::ProcessId, Partitions> caches_;
    std::map<std::pair<sim::HostId, std::string>, sim::EventId> responses_;
};

}  // namespace assize::checkers
