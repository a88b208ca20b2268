#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Tracks the entries of metadata caches that an overtaken UpdateMetadata request has set back.
/// A controller waits for each response, so its requests overlap or change their order only after
/// it has given up a connection.
/// Source: Kafka 3.9, RequestSendThread.doWork and ZkMetadataCache.updateMetadata.
class LateMetadataUpdates {
public:
    using Events = EventOf<sim::ProcessDied, model::MessageReceived, model::ControlRequestHandled,
                           model::PartitionMetadataCached>;

    struct Entry {
        std::int32_t controller_epoch = -1;
        std::int32_t highest_leader_epoch = -1;  // From the controller of that epoch.
        /// Set if the last update of the entry came from an overtaken request.
        std::optional<sim::EventId> set_back_at = std::nullopt;
    };
    struct Broker {
        std::map<std::string, Entry> cache;  // By partition.
        std::int64_t unhandled_requests = 0;
        std::int64_t last_correlation_id = -1;
        bool may_reorder = false;
    };

    void on_event(const Events& event);

    const std::map<sim::ProcessId, Broker>& brokers() const { return brokers_; }

private:
    std::map<sim::ProcessId, Broker> brokers_;
};

}  // namespace assize::checkers
