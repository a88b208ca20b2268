#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Tracks the brokers that cannot register in ZooKeeper because their own znode is in the way. Such
/// a broker creates its znode, but never receives the response. It then tries again in a new
/// session, and finds that the znode already exists.
class BlockedRegistrations {
public:
    using Events = EventOf<sim::ProcessDied, model::ZkClientStateChanged, model::ZnodeChanged,
                           model::BrokerZnodeCreated, model::BrokerRegistrationFailed>;

    /// The state of a process since its last start.
    struct Broker {
        std::set<std::int64_t> sessions = {};
        std::optional<sim::EventId> blocked_at = std::nullopt;
    };

    void on_event(const Events& event);

    const std::map<sim::ProcessId, Broker>& brokers() const { return brokers_; }

private:
    std::map<sim::ProcessId, Broker> brokers_;
    /// The ZooKeeper sessions in which a broker learned that its registration znode was created.
    std::set<std::int64_t> confirmed_sessions_;
    /// The latest creation of each broker's registration znode.
    std::map<std::string, model::ZnodeChanged> creations_;
};

}  // namespace assize::checkers
