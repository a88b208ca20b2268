#include "scenarios/tools/hunt/single_faults.h"

#include <set>
#include <string_view>
#include <utility>

namespace assize::scenarios {

namespace {

/// Returns what one run shows.
SingleFault single_fault_in(const Outcome& outcome) {
    SingleFault one{.runs = 1, .runs_with_loss = outcome.run_impact.lost > 0 ? 1 : 0};
    for (const checkers::Advice& advice : outcome.advice) {
        if (advice.property == to_string(checkers::Property::kAckedSurvives))
            one.advice[advice.key + "=" + advice.proposed + " instead of " + advice.present] = 1;
    }
    return one;
}

}  // namespace

std::map<std::string, SingleFault> try_single_faults(const Workers::MakePlan& plan_of,
                                                     const std::vector<std::uint64_t>& seeds,
                                                     const Workers::Options& options,
                                                     const std::function<bool()>& has_to_stop) {
    // By round, so that each kind has a run before any has two.
    std::vector<std::vector<std::pair<std::uint64_t, std::string_view>>> rounds(kRunsOfSingleFault);
    std::map<std::string_view, std::size_t> chosen;
    for (const std::uint64_t seed : seeds) {
        std::set<std::string_view> kinds;
        for (const FaultPlan& fault : plan_of(seed).faults) kinds.insert(name_of(fault.action));
        for (const std::string_view kind : kinds) {
            if (chosen[kind] < rounds.size()) rounds[chosen[kind]++].emplace_back(seed, kind);
        }
    }
    std::vector<std::pair<std::uint64_t, std::string_view>> jobs;
    for (const auto& round : rounds) jobs.insert(jobs.end(), round.begin(), round.end());

    Workers workers(options, [&](std::uint64_t job) {
        Plan plan = plan_of(jobs[job].first);
        std::erase_if(plan.faults, [&](const FaultPlan& each) {
            return name_of(each.action) != jobs[job].second;
        });
        return plan;
    });
    std::map<std::string, SingleFault> found;
    for (std::uint64_t next = 0;;) {
        while (next < jobs.size() && workers.has_room()) workers.give(next++);
        const auto done = workers.take(has_to_stop);
        if (!done) return found;
        using enum Outcome::Ending;
        const Outcome::Ending ending = done->outcome.ending;
        if (ending == kCrashed || ending == kOverLimit || ending == kNoVerdict) continue;
        found[std::string(jobs[done->job].second)].add(single_fault_in(done->outcome));
    }
}

}  // namespace assize::scenarios
