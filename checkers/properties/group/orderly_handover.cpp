#include <algorithm>

#include "checkers/core/property_table.h"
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
            // Report only records that the member never tried to commit (kMovedBeforeCommit) before
            // it handed the partition over.
            if (each.kind != CauseKind::kMovedBeforeCommit || !is_handed_over(*each.one)) continue;
            // If the coordinator has removed a member, the next owner can start before the member
            // notices and gives up the partition. That is not an orderly handover.
            if (each.began < each.one->over) continue;
            findings.violations.push_back(violation_of(each, run));
        }
    }
    return findings;
}

}  // namespace assize::checkers
