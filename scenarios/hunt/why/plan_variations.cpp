#include "scenarios/hunt/why/plan_variations.h"

namespace assize::scenarios {

Plan without_fault(const Plan& plan, std::size_t fault) {
    Plan without = plan;
    FaultPlan& left_out = without.faults[fault];
    // Faults that are due after the faults phase never begin.
    left_out.begins = AtTime{plan.phases.faults + sim::Duration::seconds(1)};
    left_out.optional = true;
    return without;
}

Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed) {
    Plan other = plan;
    other.reseed = ReseedPlan{.at = from.since_origin(), .seed = seed};
    return other;
}

}  // namespace assize::scenarios
