#include "scenarios/tools/inspect/why/plan_variations.h"

namespace assize::scenarios {

Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed) {
    Plan other = plan;
    other.reseed = ReseedPlan{.at = from.since_origin(), .seed = seed};
    return other;
}

}  // namespace assize::scenarios
