#include "scenarios/search/batch/systematic/list_cases.h"

#include <map>
#include <utility>

#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/workers/run_plans.h"

namespace assize::scenarios {

namespace {

/// The time for which the clients go on after the cluster has recovered from a case.
constexpr sim::Duration kAfterRecovery = sim::Duration::seconds(3);
/// The time that the faults phase leaves for that recovery after the longest fault.
constexpr sim::Duration kTimeToRecover = sim::Duration::seconds(15);

void extend_traffic(Plan& plan, sim::Duration own_phase, const std::vector<ProducerPlan>& endless) {
    const sim::Duration end = plan.phases.warm_up + plan.phases.faults;
    for (ProducerPlan& each : plan.producers) {
        if (const auto* same = sim::find_by(endless, each.name, &ProducerPlan::name)) {
            each.sends = same->sends;
            each.rule = same->rule;
        }
        if (each.rule && each.rule->until >= plan.phases.warm_up + own_phase)
            each.rule->until = end;
        std::erase_if(each.sends, [&](const SendPlan& send) { return send.at >= end; });
    }
}

/// Runs the first faults for `phase`, and adds the cases that attack their recovery. Returns false
/// if the runs were interrupted.
bool add_recovery_cases(FaultCases& cases, sim::Duration phase, RunPlansOptions options) {
    const auto for_listing = [&](Plan plan) {
        plan.phases.faults = phase;
        plan.phases.after_recovery.reset();
        return plan;
    };
    // This run is as long as the others, so that a rare periodic step does not look like a
    // recovery.
    const Outcome usual = run_in_worker(for_listing(cases.base()), options);
    options.limits.steps = ListedSteps::kAfterLastFault;
    const std::vector<std::size_t>& firsts = cases.first_faults();
    std::map<std::size_t, std::vector<StepSamples>> after;
    run_plans(
        firsts.size(), [&](std::uint64_t i) { return for_listing(cases.plan(firsts[i])); }, options,
        [&](std::size_t i, const Outcome& outcome) {
            after[firsts[i]] = outcome.steps;
            return firsts.size();
        });
    if (after.size() < firsts.size()) return false;
    cases.add_second_faults(after, usual.steps);
    return true;
}

}  // namespace

std::vector<ProducerPlan> endless_producers(Scenario scenario, std::uint64_t seed) {
    scenario.phases.faults = sim::Duration::seconds(1'000 * 86'400);
    scenario.random_faults.clear();
    return plan_of(scenario, seed).producers;
}

std::optional<std::string> why_not_systematic(const Plan& plan) {
    if (plan.phases.checks.empty()) return std::nullopt;
    return "a systematic hunt adds a fault at each step, but phases.checks needs stretches without "
           "faults; remove that key";
}

sim::Result<ListedCases, Outcome> list_cases(const Plan& plan,
                                             const std::vector<ProducerPlan>& endless, int depth,
                                             RunPlansOptions options,
                                             std::optional<std::uint64_t> only_index) {
    StepFaultRules rules = step_fault_rules(plan);
    // The others may notice a fault only when it has ended, and then wait for a timeout.
    const sim::Duration last_step = plan.phases.faults + rules.longest() * (depth > 1 ? 2 : 0);
    Plan base = with_room_for_faults(plan, last_step + rules.longest() + kTimeToRecover);
    extend_traffic(base, plan.phases.faults, endless);
    base.phases.after_recovery = plan.phases.after_recovery.value_or(kAfterRecovery);

    Plan first = plan;
    first.producers = base.producers;
    options.limits.steps = ListedSteps::kAll;
    Outcome outcome = run_in_worker(first, options);
    using enum Outcome::Ending;
    if (!outcome.has_verdict() || outcome.ending == kIdleFault || outcome.ending == kNothingRan)
        return sim::Failure(std::move(outcome));
    base.policy = with_allowed_violations(plan, outcome).policy;
    FaultCases cases(std::move(base), std::move(rules), outcome.steps);
    const bool needs_pairs = depth > 1 && !(only_index && *only_index < cases.all().size());
    if (needs_pairs && !add_recovery_cases(cases, last_step, options))
        return sim::Failure(Outcome());
    return ListedCases{std::move(cases), std::move(outcome)};
}

}  // namespace assize::scenarios
