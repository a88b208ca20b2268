#include "checkers/explain/causes/cause.h"

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

std::vector<WitnessStep> causes_among(std::span<const CausalEvent> causes, sim::EventId impact) {
    const std::span earlier(causes.begin(),
                            std::ranges::upper_bound(causes, impact, {}, &CausalEvent::effect));
    if (earlier.empty()) return {};
    std::vector<WitnessStep> steps;
    int taken = 0;
    for (auto each = earlier.rbegin(); each != earlier.rend() && taken < 2; ++each) {
        if (each->kind == CausalEvent::Kind::kTruncation && each->effect != impact) continue;
        if (steps.size() + each->steps.size() > kMaxCauses) break;
        steps.insert(steps.begin(), each->steps.begin(), each->steps.end());
        taken += 1;
        // The election of a replica that had truncated its log explains the violation completely,
        // so no earlier cause is needed.
        if (each->kind == CausalEvent::Kind::kElectionAfterTruncation) break;
    }
    if (steps.empty()) return earlier.back().steps;
    keep_few(steps);  // Remove duplicates, because two causes can share a step.
    return steps;
}

}  // namespace assize::checkers
