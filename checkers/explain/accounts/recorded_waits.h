#pragma once

#include <optional>
#include <string>

#include "checkers/explain/accounts/wait.h"
#include "checkers/explain/impact/cause_of_outage.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

/// The thing that a client has waited for, by its own events.
struct RecordedWait {
    WaitReason reason;
    OutageCause cause;
    sim::Duration longest_request = sim::Duration::zero();
};

/// Finds what the client of `wait` has waited for during at least half of `part`. A request that
/// was still in flight at the end of the wait does not count, because it did not hold the client
/// up.
std::optional<RecordedWait> find_recorded_wait(const Wait& wait, TimeSpan part,
                                               const OutageEvidence& evidence);

/// Returns true if the client waited for a leader's response from before `span` until after it.
bool awaits_leader_throughout(const Wait& wait, TimeSpan span, const OutageEvidence& evidence);

/// Returns the member that was the last to get the wait's partition up to the time `at`, or "".
std::string owner_at(const Wait& wait, sim::Instant at, const OutageEvidence& evidence);

}  // namespace assize::checkers
