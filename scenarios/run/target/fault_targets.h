#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/run/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Names of nodes and clients, without duplicates.
using Names = std::vector<std::string>;

/// Returns the processes that a target currently selects. The ISR and the leader of a partition are
/// taken from the active controller.
/// Fails: The target selects no process.
sim::Result<Names, std::string> resolve(const World& world, const Target& target);

/// Like resolve(), but keeps only the processes that `fits` accepts. For example, a rack may
/// contain clients, which a fault for brokers must skip.
/// Fails: `fits` accepts no selected process. The message is then the name of the first process
/// followed by `unfit`, as in "producer-1 is not a broker".
sim::Result<Names, std::string> resolve_such(const World& world, const Target& target,
                                             std::string_view unfit,
                                             const std::function<bool(const std::string&)>& fits);
/// Like resolve_such(), for a fault that applies only to brokers.
sim::Result<Names, std::string> resolve_brokers(const World& world, const Target& target);

/// Returns the processes that several targets select.
/// Fails: One of the targets selects no process.
sim::Result<Names, std::string> resolve_all(const World& world, const std::vector<Target>& targets);

/// Fails: The name is not of the form "orders-0".
sim::Result<model::TopicPartition, std::string> partition_named(const std::string& name);

Names without(Names names, const Names& others);
/// Formats names as `{broker-1 broker-2}`.
std::string in_braces(const Names& names);
/// Formats names as `broker-1 broker-2`.
std::string in_words(const Names& names);

}  // namespace assize::scenarios
