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
    std::int64_t failed = 0;                      // With the failure that is shrunk.
    std::shared_ptr<HuntedSession> example = {};  // One of these.
    /// If it has several faults: the sessions in which each of them alone did not fail.
    std::int64_t held_alone = 0;
};

struct SessionTrials {
    /// Adds up to `tries` sessions to each plan. May stop when a plan has failed in all its tries,
    /// and each plan before it has held once; or when the time is over.
    std::function<void(std::vector<TriedPlan>& plans, int tries)> run;
    /// Returns true if there is time for so many sessions like the example, one after the other.
    std::function<bool(const TriedPlan& like, int rounds)> has_time;
    int at_once = 1;
};

inline constexpr int kConfirmingSessions = 10;

/// Returns a plan with fewer and shorter faults that has the same failure. The counts are those of
/// kConfirmingSessions further sessions, or of the latest step if the time was over before them.
///
/// A real application is not deterministic, so each candidate has several sessions. Fewer faults
/// are accepted if one of them fails, shorter faults only if all do. Single faults get a
/// second round of sessions if there is time.
TriedPlan shrink_by_sessions(TriedPlan found, const SessionTrials& trials);

}  // namespace assize::scenarios
