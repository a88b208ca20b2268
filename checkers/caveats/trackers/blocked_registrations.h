#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/facts.h"

namespace assize::checkers {

/// Tracks the brokers that could not register in ZooKeeper because of a znode that their own
/// process had created, in a session in which it got no answer.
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
    std::set<std::int64_t> confirmed_sessions_;             // Their brokers know of their znodes.
    std::map<std::string, model::ZnodeChanged> creations_;  // The latest one of each registration.
};

}  // namespace assize::checkers
