#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <ostream>

#include "scenarios/generate/swarm/swarm.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Shown for a counterexample. `assize run swarm --seed` draws the same plan.
inline void showValue(const Plan& plan, std::ostream& out) {
    out << "the plan of seed " << plan.seed << ": " << plan.title;
}

}  // namespace assize::scenarios

namespace rc {

/// Generates the plans of the default hunt. RapidCheck does not shrink them, because the plan of a
/// smaller seed is not simpler: see scenarios/hunt/shrink/shrink.h.
template <>
struct Arbitrary<assize::scenarios::Plan> {
    static Gen<assize::scenarios::Plan> arbitrary() {
        // At the small sizes of the first cases, RapidCheck would draw the same few seeds.
        return gen::map(gen::noShrink(gen::resize(kNominalSize, gen::arbitrary<std::uint64_t>())),
                        [](std::uint64_t seed) { return assize::scenarios::draw_plan(seed); });
    }
};

}  // namespace rc
