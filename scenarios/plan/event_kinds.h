#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/legend.h"

namespace assize::scenarios {

/// Returns all kinds of events that a trace can contain: those of the simulation, then of the
/// model.
const std::vector<sim::LegendEntry>& event_kinds();

/// Returns their names, in the same order.
const std::vector<std::string>& names_of_event_kinds();

/// Returns null if there is no such kind.
const sim::LegendEntry* find_event_kind(std::string_view name);

}  // namespace assize::scenarios
