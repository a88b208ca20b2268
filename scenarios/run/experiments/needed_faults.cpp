#include "scenarios/run/experiments/needed_faults.h"

#include <algorithm>

#include "reports/trace/experiments.h"
#include "scenarios/run/experiments/minimise.h"

namespace assize::scenarios {

namespace {

MinimisedFaults minimise_by_reruns(const Plan& plan, const FaultSet& faults, Reruns& reruns,
                                   const std::function<bool(const Rerun&)>& is_alike) {
    return minimise_faults(faults, [&](const std::vector<FaultSet>& sets) {
        const auto plan_at = [&](std::size_t i) { return with_only(plan, sets[i]); };
        return sim::collect<Shows>(reruns.run_each(sets.size(), plan_at, is_alike),
                                   [&](const Rerun& each) {
                                       if (!each.has_verdict) return Shows::kUnknown;
                                       return is_alike(each) ? Shows::kYes : Shows::kNo;
                                   });
    });
}

/// Like minimise_by_reruns(), but tries no smaller set if the effect needs each single fault. That
/// saves half of the runs if the faults are few, and probably all needed.
MinimisedFaults check_or_minimise(const Plan& plan, const FaultSet& faults, Reruns& reruns,
                                  const std::function<bool(const Rerun&)>& is_alike) {
    const auto without = [&](std::size_t i) {
        FaultSet rest = faults;
        std::erase(rest, faults[i]);
        return with_only(plan, rest);
    };
    const auto is_not_needed = [&](const Rerun& each) {
        return !each.has_verdict || is_alike(each);
    };
    if (faults.size() <= reports::kFewFaults &&
        std::ranges::none_of(reruns.run_each(faults.size(), without, is_not_needed), is_not_needed))
        return {faults, true};
    return minimise_by_reruns(plan, faults, reruns, is_alike);
}

/// Chance can produce an effect of the same size elsewhere, but it cannot replace a fault that has
/// created the harmed partitions.
bool is_replaced_by_chance(const Rerun& rerun) {
    return rerun.shows_same_effect && rerun.writes_to_same_partitions;
}

/// Returns true if the plan has the effect with each of the first other timings.
bool recurs(const Plan& plan, std::size_t timings, Reruns& reruns) {
    const auto plan_at = [&](std::size_t i) { return reruns.with_other_timing(plan, i + 1); };
    const auto lacks_it = [](const Rerun& each) { return !each.shows_same_effect; };
    return std::ranges::none_of(reruns.run_each(timings, plan_at, lacks_it), lacks_it);
}

}  // namespace

std::optional<std::vector<std::int64_t>> faults_needed_for(const Plan& plan, Reruns& reruns) {
    constexpr std::uint64_t kOtherTimings = 2, kTimingsOfRareEffect = 8;
    auto [faults, is_minimal] =
        check_or_minimise(plan, faults_by_time(plan), reruns, &Rerun::shows_same_effect);
    if (!is_minimal) return std::nullopt;
    // Even a harmless fault changes the timing of all later events, and the effect of another fault
    // may depend on that timing. Such a fault is not needed if chance can replace it.
    const bool is_rare =
        faults.size() > 1 && !recurs(with_only(plan, faults), kOtherTimings, reruns);
    const auto minimise = is_rare ? minimise_by_reruns : check_or_minimise;
    const std::uint64_t timings = is_rare ? kTimingsOfRareEffect : kOtherTimings;
    for (std::uint64_t number = 1; number <= timings && faults.size() > 1; ++number) {
        auto fewer =
            minimise(reruns.with_other_timing(plan, number), faults, reruns, is_replaced_by_chance);
        // The first search has shown that this very run needs a fault.
        if (!fewer.faults.empty()) faults = std::move(fewer.faults);
    }
    std::ranges::sort(faults);
    return sim::collect<std::int64_t>(
        faults, [](std::size_t each) { return static_cast<std::int64_t>(each); });
}

}  // namespace assize::scenarios
