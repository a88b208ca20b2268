#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/plan/plan.h"
#include "scenarios/serve/session.h"

namespace assize::scenarios::serve {

/// The listener of each broker that leads to its real port.
inline constexpr std::string_view kExternalListener = "EXTERNAL";

/// Returns the plan without the sends of its clients, and without its expectations if they are
/// about these sends. The clients stay, because faults can name them and their groups.
Plan without_workload(Plan plan);

/// Returns the plan with an external listener on each broker, advertised as in `header`. A broker
/// that has such a listener already keeps it.
/// Fails: with a description, if the header or the new listeners do not fit the cluster.
sim::Result<Plan, std::string> with_listeners(Plan plan, const SessionHeader& header);

/// Returns the simulated port of a broker's external listener, or none.
std::optional<sim::Port> external_port(const model::config::BrokerConfig& broker);

/// Returns "host:port", with brackets around an IPv6 address.
std::string host_and_port(const std::string& host, std::uint16_t port);

}  // namespace assize::scenarios::serve
