#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The role of the step at which a record was acknowledged.
inline constexpr std::string_view kThePromise = "the promise";

/// The role of an earlier step that a violation of an invariant is compared with.
inline constexpr std::string_view kContradicted = "what it contradicts";

inline constexpr std::size_t kMaxWitness = 7;

/// Sorts the steps of a witness, and removes duplicates and unknown events (id 0). If there are
/// more than seven, keeps the first ones and the last.
void keep_few(std::vector<WitnessStep>& witness);

/// Returns the subjects of an event as copies that outlive it.
std::vector<SubjectRange> subjects_of(const sim::Event& event, const sim::Trace& trace);

/// Returns the topic of a partition: "orders" for "orders-0".
std::string_view topic_of(std::string_view partition);

/// Returns the label "orders-0" of the partition that a fact names by its topic and its index.
template <class Fact>
std::string label_in(const Fact& fact) {
    return std::string(fact.topic) + "-" + std::to_string(fact.partition);
}

/// Returns the partition whose records an event is about, if any.
std::optional<sim::NameId> partition_of(const sim::Event& event);

}  // namespace assize::checkers
