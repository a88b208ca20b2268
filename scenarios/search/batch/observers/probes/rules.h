#pragma once

#include <span>
#include <string_view>

#include "scenarios/search/batch/observers/probes/probe_state.h"
#include "sim/event_kind.h"
#include "sim/trace.h"

namespace assize::scenarios::probes {

/// The definition of a probe. A run reaches the probe when an event of the given kind meets a
/// condition. The condition can also use the state from earlier events.
struct Rule {
    std::string_view name;
    std::string_view meaning;
    const sim::EventKind* kind;
    bool (*holds)(const sim::Event& event, const ProbeState& probe_state);
};

/// Returns the rules of all probes.
std::span<const Rule> all_rules();

}  // namespace assize::scenarios::probes
