#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the hosts that got a stale Metadata response, in which the newly added partitions of a
/// topic were missing. A broker responds from its own metadata image, even if the image is out of
/// date.
/// Source: docs/reference/caveats.md.
class StalePartitionCounts {
public:
    using Events = EventOf<model::PartitionChanged, model::MetadataApplied, model::MessageSent,
                           model::PartitionMetadataCached>;

    void on_event(const Events& event);

    /// Returns true if `host` got such a stale response about `topic` before the event `before`.
    bool has_reached(std::optional<sim::HostId> host, const std::string& topic,
                     sim::EventId before) const {
        const auto first = reached_.find({host, topic});
        return first != reached_.end() && first->second < before;
    }

private:
    struct Topic {
        std::string name;
        /// For each partition, the metadata offset or the zxid at which the partition was created.
        std::vector<std::int64_t> created_at;
    };

    bool lacks_partitions(const Topic& topic, std::int64_t applied) const;

    std::map<std::string, Topic> topics_;  // By topic id.
    /// The end offset of the metadata that each node has applied.
    std::map<sim::ProcessId, std::int64_t> applied_;
    std::int64_t committed_ = 0;  // The highest value in `applied_`.
    std::map<std::pair<std::optional<sim::HostId>, std::string>, sim::EventId> reached_;
};

}  // namespace assize::checkers
