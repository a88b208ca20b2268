#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/tools/hunt/app/sessions.h"

namespace assize::scenarios {

/// A plan, and the results of its sessions.
struct TriedPlan {
    Plan plan;
    std::int64_t sessions = 0;
    std::int64_t failed = 0;  // The number of sessions that had the failure that is being shrunk.
    std::shared_ptr<HuntedSession> example = {};  // One of the failed sessions.
    /// Used if the plan needs several faults. Each fault was also tried alone, and passed in at
    /// least this many sessions.
    std::int64_t held_alone = 0;
};

struct SessionTrials {
    /// Runs up to `tries` more sessions for each plan. It may stop early if the time is up. It may
    /// also stop when it has found a winner. A plan wins if it failed in all `tries` sessions, and
    /// each plan before it in `plans` passed at least once.
    std::function<void(std::vector<TriedPlan>& plans, int tries)> run;
    /// Returns true if there is time to run `rounds` sessions one after another. The duration of a
    /// session is estimated from `like.example`.
    std::function<bool(const TriedPlan& like, int rounds)> has_time;
    int at_once = 1;
};

inline constexpr int kConfirmingSessions = 10;

/// Returns a plan with fewer and shorter faults that has the same failure. The session counts in
/// the result come from kConfirmingSessions additional sessions. If the time ran out before these
/// sessions, the counts come from the last shrinking step.
///
/// A real application is not deterministic, so each candidate runs in several sessions. A candidate
/// with fewer faults is accepted if any session fails. A candidate with shorter faults is accepted
/// only if all sessions fail. Candidates with a single fault get a second round if there is time.
TriedPlan shrink_by_sessions(TriedPlan found, const SessionTrials& trials);

}  // namespace assize::scenarios
