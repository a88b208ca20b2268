#include "checkers/caveats/matching/attribution.h"

#include <tuple>

namespace assize::checkers {

void Attribution::observe(Anomalies wanted) {
    Observation observation(sources_, wanted, occurrences_);
    for (const Caveat* caveat : catalogue_) observation.observe(*caveat);
}

const Occurrence* Attribution::cause_of(const Violation& violation) const {
    // Prefer the cause that blames Kafka least. A Kafka bug ranks last, and a cause that leaves the
    // guarantee undecided (is_open()) ranks just before it. Among equal causes, prefer the
    // earliest, because the later causes may be its consequences.
    const auto order = [](const Occurrence& each) {
        return std::tuple(each.caveat->kind == CaveatKind::kKafkaBug && !each.caveat->is_open(),
                          each.caveat->is_open(), each.cause.event);
    };
    const Occurrence* found = nullptr;
    for (const Occurrence& each : occurrences_) {
        if (explains(each, violation) && (!found || order(each) < order(*found))) found = &each;
    }
    return found;
}

}  // namespace assize::checkers
