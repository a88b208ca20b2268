#pragma once

#include <optional>
#include <string>

#include "checkers/explain/accounts/wait.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

/// The time that a simulated client has spent waiting for one broker, by its own events.
struct WaitForBroker {
    std::string cause;
    /// The broker, if it was down, paused or cut off from the client.
    std::optional<std::string> missing;
    sim::Duration longest_request;
    bool is_one_timeout;  // True if most of the time went into one request that timed out.
    sim::EventId event;   // The end of the longest wait.
};

/// Finds the broker for which the client of `wait` has waited during at least half of `part`.
/// Only waits that ended within `part` count, because the others did not hold the client up.
std::optional<WaitForBroker> find_wait_for_broker(const Wait& wait, TimeSpan part,
                                                  const OutageEvidence& evidence);

}  // namespace assize::checkers
