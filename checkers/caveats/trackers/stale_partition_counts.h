#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the hosts that got an answer to Metadata from a broker that knew a topic, but not the
/// partitions that had been added to it. A broker answers from its own image, however old that is.
/// Source: docs/caveats.md.
class StalePartitionCounts {
public:
    using Events = EventOf<model::PartitionChanged, model::MetadataApplied, model::MessageSent,
                           model::PartitionMetadataCached>;

    void on_event(const Events& event);

    /// Returns true if such a broker answered the host before an event.
    bool has_reached(std::optional<sim::HostId> host, const std::string& topic,
                     sim::EventId before) const {
        const auto first = reached_.find({host, topic});
        return first != reached_.end() && first->second < before;
    }

private:
    struct Topic {
        std::string name;
        /// For each partition: its offset in the metadata log, or its zxid.
        std::vector<std::int64_t> created_at;
    };

    bool lacks_partitions(const Topic& topic, std::int64_t applied) const;

    std::map<std::string, Topic> topics_;             // By id.
    std::map<sim::ProcessId, std::int64_t> applied_;  // The end of the metadata that a node has.
    std::int64_t committed_ = 0;                      // The highest of these ends.
    std::map<std::pair<std::optional<sim::HostId>, std::string>, sim::EventId> reached_;
};

}  // namespace assize::checkers
