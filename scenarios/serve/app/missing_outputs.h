#pragma once

#include <map>
#include <optional>
#include <string>

#include "scenarios/serve/app/app_position.h"

namespace assize::scenarios::serve {

/// The latest outcome of each listing that has run during the session, by its command.
using Listings = std::map<std::string, CommandOutcome>;

/// An application can postpone an output, although it has committed the input. Returns how long to
/// wait without any new output, or std::nullopt if no output seems to be missing. This only guides
/// the waiting, and the checkers decide later what is lost. `seeded` has the lines that existed
/// before the application started.
std::optional<sim::Duration> wait_for_missing_outputs(const RealClients& clients,
                                                      const AppPosition& position,
                                                      const Listings& listings,
                                                      const Listings& seeded);

/// Returns true if the only delivery has all its outputs, and more than its guarantee allows.
bool has_repeated_outputs(const RealClients& clients, const AppPosition& position,
                          const Listings& listings, const Listings& seeded);

}  // namespace assize::scenarios::serve
