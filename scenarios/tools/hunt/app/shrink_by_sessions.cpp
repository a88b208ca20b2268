#include "scenarios/tools/hunt/app/shrink_by_sessions.h"

#include <algorithm>
#include <utility>

#include "scenarios/tools/hunt/app/aimed_faults.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

/// Returns one plan for each fault, which contains only that fault. The shortest fault comes first,
/// because its sessions finish soonest.
std::vector<TriedPlan> with_single_faults(const Plan& plan) {
    std::vector<FaultPlan> faults = plan.faults;
    sim::stable_sort(faults, std::less(), [&](const FaultPlan& each) {
        return each.lasts.value_or(plan.phases.faults);
    });
    std::vector<TriedPlan> plans(faults.size(), {plan});
    for (std::size_t i = 0; i < faults.size(); ++i) plans[i].plan.faults = {faults[i]};
    return plans;
}

std::vector<TriedPlan> with_one_fault_less(const Plan& plan) {
    std::vector<TriedPlan> plans(plan.faults.size(), {plan});
    for (std::ptrdiff_t i = 0; i < std::ssize(plans); ++i) {
        auto& faults = plans[static_cast<std::size_t>(i)].plan.faults;
        faults.erase(faults.begin() + i);
    }
    return plans;
}

/// Returns variants of the plan with shorter faults. The first variant has no faults at all,
/// because an application can also fail by chance.
std::vector<TriedPlan> with_shorter_faults(const Plan& plan) {
    std::vector<TriedPlan> plans{{plan}};
    plans.front().plan.faults.clear();
    for (const std::int64_t seconds : kFaultSeconds) {
        const auto most = sim::Duration::seconds(seconds);
        Plan shorter = plan;
        for (FaultPlan& each : shorter.faults) {
            if (each.lasts) each.lasts = std::min(*each.lasts, most);
        }
        if (shorter != plan) plans.push_back({std::move(shorter)});
    }
    return plans;
}

enum class FailsIn : bool { kOneSession, kAllSessions };

/// Runs the candidates, and replaces `best` with the first candidate that has the most failures.
/// Returns false if no candidate failed often enough.
bool improve_by(std::vector<TriedPlan>& candidates, FailsIn needed, TriedPlan& best,
                const SessionTrials& trials) {
    const int tries = std::clamp(trials.at_once / static_cast<int>(candidates.size()), 2, 3);
    trials.run(candidates, tries);
    const auto most = std::ranges::max_element(candidates, {}, &TriedPlan::failed);
    if (most->failed < (needed == FailsIn::kAllSessions ? tries : 1)) return false;
    best = std::move(*most);
    return true;
}

}  // namespace

TriedPlan shrink_by_sessions(TriedPlan found, const SessionTrials& trials) {
    TriedPlan best = std::move(found);
    const auto& faults = best.plan.faults;
    std::vector<TriedPlan> singles = with_single_faults(best.plan);
    if (faults.size() > 1) improve_by(singles, FailsIn::kOneSession, best, trials);
    // Each of the following steps runs only if enough time remains for the last sessions, which
    // confirm that the shrunk plan fails.
    if (faults.size() > 1 && trials.has_time(best, 3)) {
        improve_by(singles, FailsIn::kOneSession, best, trials);
    }
    while (faults.size() > 2 && trials.has_time(best, 2)) {
        std::vector<TriedPlan> fewer = with_one_fault_less(best.plan);
        if (!improve_by(fewer, FailsIn::kOneSession, best, trials)) break;
    }
    if (!faults.empty() && trials.has_time(best, 2)) {
        std::vector<TriedPlan> shorter = with_shorter_faults(best.plan);
        improve_by(shorter, FailsIn::kAllSessions, best, trials);
    }
    std::vector<TriedPlan> last{{.plan = best.plan, .example = best.example}};
    trials.run(last, kConfirmingSessions);
    if (last.front().sessions > 0) best = std::move(last.front());
    if (faults.size() > 1) {
        best.held_alone = std::ranges::min_element(singles, {}, &TriedPlan::sessions)->sessions;
    }
    return best;
}

}  // namespace assize::scenarios
