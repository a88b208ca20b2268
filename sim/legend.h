#pragma once

#include <string_view>
#include <tuple>
#include <type_traits>
#include <vector>

#include "sim/event_kind.h"

namespace assize::sim {

/// Meaning of a kind of event, for readers of traces. Generated from the declarations of the
/// events, so that it always matches the trace.
struct LegendEntry {
    struct Field {
        std::string_view name;
        std::string_view meaning;
    };

    std::string_view name;
    std::string_view meaning;
    std::vector<Field> fields;
};

template <Payload F>
LegendEntry legend_entry() {
    LegendEntry entry{F::kName, F::kMeaning, {}};
    F::fields([&](std::string_view name, auto, std::string_view meaning) {
        entry.fields.push_back({name, meaning});
    });
    return entry;
}

/// Returns an entry for each kind in a tuple of events, in its order.
template <class... Events>
std::vector<LegendEntry> legend_of(std::type_identity<std::tuple<Events...>>) {
    return {legend_entry<Events>()...};
}

/// Returns all kinds of events of this folder: about processes, hosts, network and disks.
std::vector<LegendEntry> legend();

}  // namespace assize::sim
