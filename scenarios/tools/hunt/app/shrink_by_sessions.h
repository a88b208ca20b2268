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
    /// For a plan with several faults, the number of sessions that passed when each fault was tried
    /// alone.
    std::int64_t held_alone = 0;
};

struct SessionTrials {
    /// Runs up to `tries` more sessions for each plan. It may stop early if the time is up. It may
    /// also stop once one plan has failed in all its tries and every earlier plan has passed at
    /// least once.
    std::function<void(std::vector<TriedPlan>& plans, int tries)> run;
    /// Returns true if there is time for `rounds` consecutive sessions that each take as long as
    /// `like.example`.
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
