#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The label (WitnessStep::role) for the event at which a record was acknowledged.
inline constexpr std::string_view kTheGuarantee = "the promise";

/// The label (WitnessStep::role) for the earlier of two conflicting events. The later event is the
/// one that violated an invariant.
inline constexpr std::string_view kContradicted = "what it contradicts";

inline constexpr std::size_t kMaxWitness = 7;

/// Sorts the steps of a witness, and removes duplicates and unknown events (id 0). If more than
/// seven steps remain, keeps the first six steps and the last step.
void keep_few(std::vector<WitnessStep>& witness);

/// Returns a function for Violation::describe that copies the description of the case in
/// `reported`.
std::function<void(PropertyVerdict&)> describe_as(PropertyVerdict description);

/// Returns copies of an event's subjects. The copies stay valid after the event is gone.
std::vector<SubjectRange> subjects_of(const sim::Event& event, const sim::Trace& trace);

/// Returns the topic of a partition, for example "orders" for "orders-0".
std::string_view topic_of(std::string_view partition);

/// Returns a name such as "orders-0" for an event that has the fields `topic` and `partition`.
template <class Payload>
std::string label_in(const Payload& event) {
    return std::string(event.topic) + "-" + std::to_string(event.partition);
}

/// Returns the partition whose records an event is about, or std::nullopt if there is no such
/// partition.
std::optional<sim::NameId> partition_of(const sim::Event& event);

}  // namespace assize::checkers
