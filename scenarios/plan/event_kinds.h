#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/legend.h"

namespace assize::scenarios {

/// Returns all kinds of events that a trace can contain. The simulator's events come first,
/// followed by the events of the Kafka model.
const std::vector<sim::LegendEntry>& event_kinds();

/// Returns the names of all kinds of events, in the order of event_kinds().
const std::vector<std::string>& names_of_event_kinds();

/// Returns the kind of event with this name, or null if there is no such kind.
const sim::LegendEntry* find_event_kind(std::string_view name);

}  // namespace assize::scenarios
