#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace assize::model {

/// A planted bug in the cluster, to test whether the checkers detect it: used in tests and by
/// `assize run --bug`. It is not part of Kafka's configuration: `ClusterConfig::bug`
/// selects it.
///
/// Each changes a single rule that is correct in Kafka. docs/findings/museum.md has the promise
/// that each real bug breaks, and docs/internals/planted-bugs.md that of each invented one.
///
/// The enumerators are in planted_bug_list.h, so that a new bug does not rebuild the whole model.
enum class PlantedBug : std::uint8_t;

/// Returns the enumerator in snake case: "acknowledge_before_isr".
std::string_view to_string(PlantedBug bug);
/// Returns a description of the bug, one sentence.
std::string_view describe(PlantedBug bug);
/// Returns the KIP or the issue of Kafka about the bug. Empty if Kafka never had it.
std::string_view source_of(PlantedBug bug);
/// Returns the releases that had the bug: "before 2.1". Empty if it has no source.
std::string_view versions_of(PlantedBug bug);
/// The clusters in which a bug has an effect.
enum class BugScope : std::uint8_t { kAnyCluster, kKraft, kZooKeeper };
BugScope scope_of(PlantedBug bug);
/// Returns all planted bugs in the order of the enum.
std::span<const PlantedBug> all_planted_bugs();
/// Returns none if no planted bug has that name.
std::optional<PlantedBug> planted_bug_of(std::string_view name);

}  // namespace assize::model
