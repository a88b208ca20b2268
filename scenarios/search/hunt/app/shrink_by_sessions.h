#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/hunt/app/sessions.h"

namespace assize::scenarios {

/// A plan, and the results of its sessions.
struct TriedPlan {
    Plan plan;
    std::int64_t sessions = 0;
    std::int64_t failed = 0;  // The number of sessions that had the failure that is being shrunk.
    std::shared_ptr<HuntedSession> example = {};  // One of the failed sessions.
    /// The evidence that the failure needs several faults. Without any one of them, the plan passed
    /// in at least this many sessions. The value is 0 if there is no such evidence.
    std::int64_t held_with_fewer = 0;
};

inline constexpr int kConfirmingSessions = 10;

struct SessionTrials {
    /// Runs up to `tries` more sessions for each plan. The function may stop early if the time is
    /// up. It may also stop once a plan has failed in all `tries` sessions, provided that each
    /// earlier plan in `plans` has passed at least once.
    std::function<void(std::vector<TriedPlan>& plans, int tries)> run;
    /// Returns true if there is time to run `rounds` sessions one after another. The duration of
    /// one session is estimated from the example session of the plan `like`.
    std::function<bool(const TriedPlan& like, int rounds)> has_time;
    int tries = 2;                            // The number of sessions for each candidate.
    int confirmations = kConfirmingSessions;  // The number of sessions for the shrunk plan.
};

/// Returns a plan with fewer and shorter faults that has the same failure. The session counts in
/// the result come from `confirmations` additional sessions. If the time ran out before these
/// sessions, the counts come from the last shrinking step.
///
/// A real application is not deterministic, so each candidate runs in several sessions. A candidate
/// with fewer faults is accepted if any session fails. A candidate with shorter faults is accepted
/// only if all sessions fail. If several faults remain, they get a second round if there is time.
TriedPlan shrink_by_sessions(TriedPlan found, const SessionTrials& trials);

}  // namespace assize::scenarios
