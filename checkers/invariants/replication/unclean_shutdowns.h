#pragma once

#include <cstdint>
#include <map>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The brokers that registered after an unclean shutdown, and so left all ELRs (KIP-966).
///
/// This follows from processes and faults, not from the claims of brokers or controllers. A
/// shutdown is clean if the broker had been running, its process ended by itself without an error,
/// and no fault hit its disk between the start of that process and the next registration.
class UncleanShutdowns {
public:
    using Events = EventOf<WorldFacts, model::BrokerStateChanged, model::NodeFailed,
                           model::LogDirectoryFailed, model::BrokerRegistrationAccepted>;

    void on_event(const Events& event);

    /// Returns the event of the last such registration of a broker, or 0.
    std::uint64_t registered_at(std::int32_t broker) const;

private:
    struct Process {
        std::int64_t host = -1;
        std::int32_t broker = -1;
        bool has_run = false;
        bool has_failed = false;
        bool was_clean = false;  // Its last shutdown.
    };
    std::map<sim::ProcessId, Process> processes_;
    std::map<std::int32_t, std::uint64_t> registered_at_;  // By broker.
};

}  // namespace assize::checkers
