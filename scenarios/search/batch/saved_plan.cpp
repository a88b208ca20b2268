#include "scenarios/search/batch/saved_plan.h"

#include <cstdint>
#include <string>
#include <utility>

#include "scenarios/plan/caveat_names.h"
#include "sim/containers.h"

namespace assize::scenarios {

bool drop_expected_violations(Plan& plan) {
    const auto dropped = std::erase_if(
        plan.expect, [](const auto& each) { return each.second != checkers::Status::kHeld; });
    return !std::exchange(plan.expected_caveats, {}).empty() || dropped > 0;
}

Plan with_allowed_violations(Plan plan, const Outcome& outcome) {
    checkers::CaveatPolicy::Ids& allowed = plan.policy.allowed;
    allowed.insert(plan.expected_caveats.begin(), plan.expected_caveats.end());
    for (const auto& [property, status] : plan.expect) {
        if (status == checkers::Status::kHeld) continue;
        for (const std::string& id : outcome.caveats) {
            if (!sim::find_by(outcome.failures, id, &Failure::caveat)) allowed.insert(id);
        }
        for (const checkers::ImpactTotal& each : outcome.run_impact.impacts) {
            const std::string effect(effect_of(each));
            if (each.property == property && !effect.empty() &&
                !sim::find_by(outcome.failures, effect, &Failure::effect))
                allowed.insert(effect);
        }
    }
    drop_expected_violations(plan);
    return plan;
}

void mark_saved_faults(Plan& plan, const Outcome& outcome) {
    if (!outcome.has_verdict()) return;
    std::int64_t index = 0;
    for (FaultPlan& each : plan.faults) {
        each.saved = sim::contains(outcome.effective_faults, index++);
        each.optional = !each.saved && !each.drawn;
    }
}

Plan plan_to_save(Plan plan, const AttemptLimits& limits, const Outcome& outcome) {
    plan = with_allowed_violations(std::move(plan), outcome);
    mark_saved_faults(plan, outcome);
    plan.policy = combined_policy(plan.policy, limits.caveats, limits.strict);
    if (std::exchange(plan.policy.allows_all, false)) plan.policy.allowed.emplace(kKnownCauses);
    for (const std::string_view effect : checkers::kStrictEffects) {
        if (limits.strict && !plan.policy.allowed.contains(effect))
            plan.policy.denied.emplace(effect);
    }
    return plan;
}

}  // namespace assize::scenarios
