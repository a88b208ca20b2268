#include "scenarios/search/hunt/app/shrink_by_sessions.h"

#include <algorithm>
#include <utility>

#include "scenarios/run/experiments/minimise.h"
#include "scenarios/search/hunt/app/session_faults.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

std::vector<TriedPlan> with_shorter_faults(const Plan& plan) {
    // From 48 s on, each length exceeds a default timeout of the clients.
    constexpr std::int64_t kFaultSeconds[] = {1, 4, 12, 48, 70, 130};
    std::vector<TriedPlan> plans;
    for (const std::int64_t seconds : kFaultSeconds) {
        const auto most = sim::Duration::seconds(seconds);
        Plan shorter = plan;
        for (FaultPlan& each : shorter.faults) {
            const auto* message = std::get_if<fault::Message>(&each.action);
            const bool ends_itself = message && message->count;
            if (each.lasts && !ends_itself) each.lasts = std::min(*each.lasts, most);
        }
        if (shorter != plan) plans.push_back({std::move(shorter)});
    }
    return plans;
}

/// With more faults than this, there are too many candidates to run each of them twice.
constexpr std::size_t kFewFaults = 3;

/// Minimises the faults of `best`. Returns the number of sessions that each smaller plan has
/// passed.
std::int64_t remove_faults(TriedPlan& best, const SessionTrials& trials) {
    const Plan whole = best.plan;
    const auto plan_with = [&](const FaultSet& faults) {
        return TriedPlan{
            with_only_faults(whole, [&](std::size_t i) { return sim::contains(faults, i); })};
    };
    std::int64_t passed = trials.tries;
    const auto try_faults = [&](const std::vector<FaultSet>& sets) {
        std::vector<Shows> results;
        // Some time must remain for the last sessions, which confirm that the shrunk plan fails.
        if (best.plan.faults.size() <= 1 && !trials.has_time(best, 2)) return results;
        std::vector<TriedPlan> plans = sim::collect<TriedPlan>(sets, plan_with);
        trials.run(plans, best.plan.faults.size() > kFewFaults ? 1 : trials.tries);
        const TriedPlan& worst = *std::ranges::max_element(plans, {}, &TriedPlan::failed);
        for (const TriedPlan& each : plans) {
            const bool is_chosen = &each == &worst && each.failed > 0;
            const bool has_passed = each.sessions > 0 && each.failed == 0;
            results.push_back(is_chosen ? Shows::kYes : has_passed ? Shows::kNo : Shows::kUnknown);
            if (has_passed) passed = std::min(passed, each.sessions);
        }
        if (worst.failed > 0) best = worst;
        return results;
    };
    FaultSet faults = faults_by_time(whole);
    // A long chain keeps its order, because a fault often needs the one before it. Among a few
    // faults, the short ones come first, because their sessions finish soonest.
    if (faults.size() <= kFewFaults) {
        sim::stable_sort(faults, {}, [&](std::size_t each) {
            return whole.faults[each].lasts.value_or(whole.phases.faults);
        });
    }
    return minimise_faults(faults, try_faults).is_minimal ? passed : 0;
}

}  // namespace

TriedPlan shrink_by_sessions(TriedPlan found, const SessionTrials& trials) {
    TriedPlan best = std::move(found);
    const auto& faults = best.plan.faults;
    std::int64_t passed = remove_faults(best, trials);
    if (const std::size_t count = faults.size();
        count > 1 && trials.tries > 1 && trials.has_time(best, 3)) {
        const std::int64_t more = remove_faults(best, trials);
        passed = faults.size() == count ? passed + more : more;
    }
    std::vector<TriedPlan> shorter = with_shorter_faults(best.plan);
    if (!shorter.empty() && trials.has_time(best, 2)) {
        trials.run(shorter, trials.tries);
        if (const auto* plan = sim::find_by(shorter, trials.tries, &TriedPlan::failed))
            best = *plan;
    }
    std::vector<TriedPlan> last{{.plan = best.plan, .example = best.example}};
    trials.run(last, trials.confirmations);
    if (last.front().sessions > 0) best = std::move(last.front());
    if (faults.size() > 1) best.held_with_fewer = passed;
    return best;
}

}  // namespace assize::scenarios
