#include "scenarios/run/needed_faults.h"

#include <algorithm>

#include "reports/story/headline.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

Plan without_fault(const Plan& plan, std::size_t fault) {
    Plan without = plan;
    FaultPlan& left_out = without.faults[fault];
    // Disable the fault by moving its start past the end of the faults phase.
    left_out.begins = AtTime{plan.phases.faults + sim::Duration::seconds(1)};
    left_out.optional = true;
    return without;
}

std::optional<std::vector<std::int64_t>> faults_needed_for(const Plan& plan,
                                                           const checkers::Verdict& verdict,
                                                           std::int64_t events,
                                                           std::int64_t events_most,
                                                           RunOptions options) {
    if (plan.faults.empty() || events * std::ssize(plan.faults) > events_most) return std::nullopt;
    // Allow three times the estimated limit. The plan may be rerun twice for each fault, and
    // removing a fault may make a run longer.
    std::int64_t events_left = 3 * events_most;
    options.over_limit = [&](std::uint64_t so_far) {
        return static_cast<std::int64_t>(so_far) > events_left;
    };
    const auto happens_in = [&](Plan variation) -> std::optional<bool> {
        // Mark all faults as optional, because a fault that waits for an effect of the removed
        // fault may never start.
        for (FaultPlan& each : variation.faults) each.optional = true;
        const RunResult result = run(variation, options);
        events_left -= static_cast<std::int64_t>(result.stats.events);
        if (!result.has_verdict() || result.stopped_early) return std::nullopt;
        return reports::shows_same_effect(verdict, result.verdict);
    };
    std::vector<std::int64_t> needed;
    std::vector<std::size_t> others;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const std::optional<bool> happens = happens_in(without_fault(plan, i));
        if (!happens) return std::nullopt;
        if (*happens) others.push_back(i);
        if (!*happens) needed.push_back(static_cast<std::int64_t>(i));
    }
    if (others.empty()) return needed;
    // None of the faults in `others` was needed on its own. But two of them may each cause the
    // effect, and then one of the two must stay. So remove them one after another. Start with the
    // latest fault, because the report explains the first occurrence of the effect.
    sim::stable_sort(others, {}, [&](std::size_t fault) {
        const auto* time = std::get_if<AtTime>(&plan.faults[fault].begins);
        return time ? time->at : plan.phases.faults;
    });
    Plan smaller = without_fault(plan, others.back());
    for (std::size_t i = others.size() - 1; i-- > 0;) {
        const std::optional<bool> happens = happens_in(without_fault(smaller, others[i]));
        if (!happens) return std::nullopt;
        if (*happens) smaller = without_fault(smaller, others[i]);
        if (!*happens) needed.push_back(static_cast<std::int64_t>(others[i]));
    }
    std::ranges::sort(needed);
    return needed;
}

}  // namespace assize::scenarios
