#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/legend.h"

namespace assize::scenarios {

/// The values of EventPattern::after that name no request. With them, messages count only after the
/// previous fault of the plan has had an effect, or only after that fault has ended.
inline constexpr std::string_view kAfterFault = "previous fault";
inline constexpr std::string_view kAfterEndOfFault = "end of previous fault";
constexpr bool is_previous_fault(std::string_view after) {
    return after == kAfterFault || after == kAfterEndOfFault;
}

/// Returns all kinds of events that a trace can contain. The simulator's events come first,
/// followed by the events of the Kafka model.
const std::vector<sim::LegendEntry>& event_kinds();

/// Returns the names of all kinds of events, in the order of event_kinds().
const std::vector<std::string>& names_of_event_kinds();

/// Returns the kind of event with this name, or null if there is no such kind.
const sim::LegendEntry* find_event_kind(std::string_view name);

}  // namespace assize::scenarios
