#include "scenarios/plan/event_kinds.h"

#include <algorithm>
#include <iterator>

#include "model/legend.h"
#include "scenarios/plan/gateway_events.h"
#include "scenarios/plan/real_node_events.h"
#include "sim/containers.h"

namespace assize::scenarios {

const std::vector<sim::LegendEntry>& event_kinds() {
    static const std::vector<sim::LegendEntry> kKinds = [] {
        std::vector<sim::LegendEntry> kinds = sim::legend();
        std::ranges::move(model::legend(), std::back_inserter(kinds));
        kinds.push_back(sim::legend_entry<serve::ClientDropped>());
        std::ranges::move(sim::legend_of(std::type_identity<real::RealNodeEvents>()),
                          std::back_inserter(kinds));
        return kinds;
    }();
    return kKinds;
}

const std::vector<std::string>& names_of_event_kinds() {
    static const std::vector<std::string> kNames = [] {
        return sim::collect<std::string>(event_kinds(), &sim::LegendEntry::name);
    }();
    return kNames;
}

const sim::LegendEntry* find_event_kind(std::string_view name) {
    return sim::find_by(event_kinds(), name, &sim::LegendEntry::name);
}

}  // namespace assize::scenarios
