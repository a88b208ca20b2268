#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/broker/listeners.h"
#include "scenarios/plan/plan.h"
#include "scenarios/tools/serve/gateway/session_inputs.h"

namespace assize::scenarios::serve {

/// Returns the plan without the sends of its clients. The clients stay, because faults can name
/// them and their groups. With has_traffic() the sends stay, too.
Plan without_workload(Plan plan);

/// Returns the plan with a listener EXTERNAL on each broker, advertised as in `header`, with the
/// security of the clients' listener. A broker that has one in its own settings keeps it. If the
/// settings of the cluster have one, the simulated clients need it, and the new one is SERVED.
/// Fails: with a description, if the header or the new listeners do not fit the cluster.
sim::Result<Plan, std::string> with_listeners(Plan plan, const SessionHeader& header);

/// Returns the listener of a broker that leads to its real port, or none.
std::optional<model::broker::BrokerListener> external_listener(
    const model::config::BrokerConfig& broker);

/// Returns the virtual time from the start of a run until its cluster is ready for clients, by
/// running it that far; zero if it never is. Requires: no other simulation exists in this thread.
sim::Duration boot_time_of(Plan plan);

/// Returns "host:port", with brackets around an IPv6 address.
std::string host_and_port(const std::string& host, std::uint16_t port);

}  // namespace assize::scenarios::serve
