#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

// Questions about how the members of a group came to their partitions and positions.

/// A position that auto.offset.reset has set.
struct Reset {
    const state::ReadSpan* read_span;
    sim::EventId event;
};
/// Returns the resets that took a group back before repeated records: that of the consumer itself,
/// or one of an earlier owner, which then committed a lower offset.
std::vector<Reset> resets_before(const Incident& incident, const state::Ledger& ledger);

/// Returns the answer of a replaced leader that led to a reset, if there is one.
std::optional<sim::EventId> stale_answer_before(const Observation& seen, const Reset& reset);

/// Returns the commit that set the offset back before repeated records, or null. The commits after
/// it only go on from there, so each owner repeats records until the group is back where it was.
const state::CommittedOffset* setback_of(const Incident& incident, const state::Ledger& ledger);

/// Returns the due deletion of the records, if the position was reset after it. Otherwise null.
const state::Logs::Deletion* deletion_before_reset(const Incident& incident, const RunState& run);

/// Returns true if the consumer of a read span has auto.offset.reset=latest. `read_span` may be
/// null.
bool resets_to_latest(const Observation& seen, const state::ReadSpan* read_span);

/// Adds the second owners of partitions that were withdrawn for one reason. `what` follows the name
/// of the first owner.
void add_withdrawals(Observation& seen, Withdrawals::Reason reason, const std::string& what);

}  // namespace assize::checkers
