#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Names of nodes and clients, without duplicates.
using Names = std::vector<std::string>;

/// Returns the processes that a target selects at this time. The ISR and leader of a partition are
/// those of the active controller.
/// Fails: with a description, if there is no such process.
sim::Result<Names, std::string> resolve(const World& world, const Target& target);

/// Like resolve(), for a fault that only some processes can have: leaves out the others of a rack.
/// Fails: also if none is left, with a name followed by `unfit`.
sim::Result<Names, std::string> resolve_such(const World& world, const Target& target,
                                             std::string_view unfit,
                                             const std::function<bool(const std::string&)>& fits);
/// The same for a fault of brokers.
sim::Result<Names, std::string> resolve_brokers(const World& world, const Target& target);

/// Returns the processes of several targets. Fails: if one of them selects none.
sim::Result<Names, std::string> resolve_all(const World& world, const std::vector<Target>& targets);

Names without(Names names, const Names& others);
/// Example: `{broker-1 broker-2}`.
std::string in_braces(const Names& names);
/// Example: `broker-1 broker-2`.
std::string in_words(const Names& names);

}  // namespace assize::scenarios
