#include <algorithm>

#include "checkers/properties/group/delivery.h"
#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

Findings check_orderly_handover(const RunState& run, const GroupDelivery& groups) {
    const auto is_handed_over = [](const state::ReadSpan& read_span) {
        return read_span.end == state::ReadSpanEnd::kRevoked && !read_span.processed.empty();
    };
    const std::int64_t handovers =
        std::ranges::count_if(run.ledger().read_spans().all(), is_handed_over);
    Findings findings{.property = Property::kOrderlyHandover,
                      .was_tested = handovers > 0,
                      .exposure = {{"handovers", handovers}}};
    for (const GroupDelivery::Part& part : groups.parts(run)) {
        if (part.pipeline) continue;
        for (const Incident& each : part.repeats.incidents) {
            // This kind means that the member never asked to commit the records.
            if (each.kind != CauseKind::kMovedBeforeCommit || !is_handed_over(*each.one)) continue;
            // A member that its coordinator has removed may give the partition back unaware of
            // that.
            if (each.began < each.one->over) continue;
            findings.violations.push_back(violation_of(each, run));
        }
    }
    return findings;
}

}  // namespace assize::checkers
