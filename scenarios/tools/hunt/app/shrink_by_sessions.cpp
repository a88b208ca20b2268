#include "scenarios/tools/hunt/app/shrink_by_sessions.h"

#include <algorithm>
#include <utility>

#include "scenarios/tools/hunt/app/aimed_faults.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

/// Returns one plan for each run of `width` consecutive faults. The plan with the shortest faults
/// comes first, because its sessions finish soonest.
std::vector<TriedPlan> with_consecutive_faults(const Plan& plan, std::size_t width) {
    std::vector<TriedPlan> plans;
    for (std::size_t first = 0; first + width <= plan.faults.size(); ++first) {
        Plan part = plan;
        part.faults.erase(part.faults.begin() + static_cast<std::ptrdiff_t>(first + width),
                          part.faults.end());
        for (std::size_t i = first; i > 0; --i) remove_from_chain(part, i - 1);
        plans.push_back({std::move(part)});
    }
    sim::stable_sort(plans, std::less(), [](const TriedPlan& each) {
        sim::Duration sum = sim::Duration::zero();
        for (const FaultPlan& fault : each.plan.faults)
            sum += fault.lasts.value_or(each.plan.phases.faults);
        return sum;
    });
    return plans;
}

std::vector<TriedPlan> with_one_fault_less(const Plan& plan) {
    std::vector<TriedPlan> plans(plan.faults.size(), {plan});
    for (std::size_t i = 0; i < plans.size(); ++i) remove_from_chain(plans[i].plan, i);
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

/// With more faults than this, there are too many candidates to run each of them twice.
constexpr std::size_t kFewFaults = 3;

enum class FailsIn : bool { kOneSession, kAllSessions };

/// Runs the candidates, and replaces `best` with the first candidate that has the most failures.
/// Returns false if no candidate failed often enough.
bool improve_by(std::vector<TriedPlan>& candidates, FailsIn needed, TriedPlan& best,
                const SessionTrials& trials) {
    const int tries = best.plan.faults.size() > kFewFaults ? 1 : trials.tries;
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
    for (const std::size_t width : {2U, 3U, 5U}) {
        if (faults.size() <= std::max(width, kFewFaults)) break;
        std::vector<TriedPlan> parts = with_consecutive_faults(best.plan, width);
        improve_by(parts, FailsIn::kOneSession, best, trials);
    }
    std::vector<TriedPlan> singles = with_consecutive_faults(best.plan, 1);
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
