#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/broker/listeners.h"
#include "scenarios/plan/plan.h"
#include "scenarios/serve/gateway/session_inputs.h"

namespace assize::scenarios::serve {

/// Removes the planned sends of the simulated clients, and returns the plan. The clients themselves
/// stay in the plan, because faults can name them and their groups. If the simulated clients are
/// meant to run next to the real clients (see has_traffic()), returns the plan unchanged.
Plan without_workload(Plan plan);

/// Returns the plan with a listener named EXTERNAL on each broker. The listener advertises the
/// address in `header`, and has the same security as the listener of the simulated clients.
///
/// A broker that already defines EXTERNAL in its own settings keeps that listener. If the
/// cluster-wide settings already define EXTERNAL as a secure listener, the simulated clients use
/// that listener. The new listener is then named SERVED.
/// Fails: the header or the new listeners do not fit the cluster.
sim::Result<Plan, std::string> with_listeners(Plan plan, const SessionHeader& header);

/// Returns the listener that is connected to the broker's real port, or std::nullopt if the broker
/// has no such listener.
std::optional<model::broker::BrokerListener> external_listener(
    const model::config::BrokerConfig& broker);

/// Returns the virtual time that the cluster needs to become ready for clients, or zero if it never
/// becomes ready. Measures this time by running the plan up to that point.
/// Requires: no other simulation exists in this thread.
sim::Duration boot_time_of(Plan plan);

/// Returns "host:port", with brackets around an IPv6 address.
std::string host_and_port(const std::string& host, std::uint16_t port);

}  // namespace assize::scenarios::serve
