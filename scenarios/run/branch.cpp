#include "scenarios/run/branch.h"

#include <algorithm>

#include "scenarios/run/fault_driver.h"

namespace assize::scenarios {

namespace {

/// Returns true if the fault changes a topic. Such a fault affects the setup of clients and
/// checkers.
bool changes_topics(const FaultPlan& plan) {
    return topic_changed_by(plan.action).has_value();
}

/// Returns the plan without the parts that matter only after the branch point, which is the time at
/// which a run can switch to another plan (see can_branch()).
Plan before_branch_point(Plan plan) {
    if (plan.reseed) {
        plan.reseed->seed = 0;
    } else {
        std::erase_if(plan.faults, [](const FaultPlan& each) { return !changes_topics(each); });
    }
    return plan;
}

}  // namespace

bool can_branch(const Plan& trunk, const Plan& branch) {
    // A forked process does not inherit real processes.
    return !has_real_processes(trunk) &&
           FaultDriver::watches_responses(trunk) == FaultDriver::watches_responses(branch) &&
           before_branch_point(trunk) == before_branch_point(branch);
}

std::optional<sim::Duration> late_branch_point(const Plan& plan) {
    if (plan.faults.empty() || plan.reseed || has_real_processes(plan)) return std::nullopt;
    const auto* time = std::get_if<AtTime>(&plan.faults.back().begins);
    return time && time->at < plan.phases.faults ? std::optional(time->at) : std::nullopt;
}

bool can_branch_late(const Plan& trunk, const Plan& branch) {
    return late_branch_point(trunk) && late_branch_point(branch) &&
           std::equal(trunk.faults.begin(), trunk.faults.end() - 1, branch.faults.begin(),
                      branch.faults.end() - 1) &&
           can_branch(trunk, branch);
}

}  // namespace assize::scenarios
