#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Names of nodes and clients, without duplicates.
using Names = std::vector<std::string>;

/// Returns the processes that a target selects at this time. The ISR and leader of a partition are
/// those of the active controller.
/// Fails: with a description, if there is no such process.
sim::Result<Names, std::string> resolve(const World& world, const Target& target);

/// Like resolve(), for a fault of brokers: leaves out the other processes of a rack.
/// Fails: also if the target selects no broker.
sim::Result<Names, std::string> resolve_brokers(const World& world, const Target& target);

/// Returns the processes of several targets. Fails: if one of them selects none.
sim::Result<Names, std::string> resolve_all(const World& world, const std::vector<Target>& targets);

Names without(Names names, const Names& others);
/// Example: `{broker-1 broker-2}`.
std::string in_braces(const Names& names);
/// Example: `broker-1 broker-2`.
std::string in_words(const Names& names);

}  // namespace assize::scenarios
