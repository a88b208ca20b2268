#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "reports/timeline/messages.h"
#include "reports/trace/event_log.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// An event that a fault of the plan caused. The trace does not record these links, so they are
/// inferred.
struct FaultEffect {
    std::size_t fault;  // The index of the fault_began event.
    std::size_t event;  // The index of the effect, which is greater than `fault`.
    /// The arrow's label: "drops", "delays" or "causes". Empty if the event needs no arrow.
    std::string_view verb;
};

/// The indexes of the first and the last event of a witness.
struct WitnessRange {
    std::size_t first;
    std::size_t last;
};

/// Returns the effects that faults had up to the end of the witness. For each fault, at most three
/// effects have a verb:
///   - the fault's first effect on a target,
///   - one message that the fault affected (the nearest to the start of the witness),
///   - the first timeout that the fault caused.
std::vector<FaultEffect> find_fault_effects(const EventLog& log, const Describer& describer,
                                            const Messages& messages, WitnessRange witness);

}  // namespace assize::reports
