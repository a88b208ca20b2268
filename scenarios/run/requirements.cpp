#include "scenarios/run/requirements.h"

#include <algorithm>

#include "checkers/core/property_table.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/records/send_stream.h"

namespace assize::scenarios {

namespace {

checkers::CaveatPolicy policy_of_run(const Plan& plan, const RunOptions& options) {
    checkers::CaveatPolicy policy = combined_policy(plan.policy, options.caveats, options.strict);
    // A plan without clients that is about the recovery of the cluster needs no records.
    if (plan.producers.empty() && !plan.app && !options.external_clients &&
        plan.expect.contains(std::string(to_string(checkers::Property::kClusterRecovers))))
        policy.allowed.emplace(checkers::kNothingToCheck);
    return policy;
}

/// Returns true if the user has chosen a period for the fault. Any other fault is meant to hit a
/// certain event, may have no effect, or leaves a change behind that later records meet.
bool has_chosen_period(const FaultPlan& fault) {
    return std::holds_alternative<AtTime>(fault.begins) && fault.lasts && !fault.drawn &&
           !fault.optional && !fault.saved;
}

/// Returns true if the fault hits a program that sends records, and so can delay the first one.
bool hits_sender(FaultAction action, const Plan& plan) {
    return std::ranges::any_of(references_of(action).all_targets(), [&](const Target* each) {
        return *each == "app" || *each == "clients" || is_name_of_copy(*each) ||
               sim::find_by(plan.producers, *each, &ProducerPlan::name) ||
               (plan.app && sim::find_by(plan.app->services, *each, &ServicePlan::name));
    });
}

}  // namespace

checkers::Requirements requirements_of(const Plan& plan, const RunOptions& options) {
    const auto must_meet_records = [&](const FaultPlan& each) {
        return has_chosen_period(each) && !hits_sender(each.action, plan);
    };
    checkers::Requirements required{
        .policy = policy_of_run(plan, options),
        .is_strict = options.strict,
        .needs_records_in_faults =
            !plan.faults.empty() && std::ranges::all_of(plan.faults, must_meet_records)};
    for (const auto& [property, status] : plan.expect)
        required.expectations.push_back({property, status});
    for (const std::string& id : plan.expected_caveats) {
        required.expectations.push_back(
            {.property = "", .expected = checkers::Status::kViolated, .caveat = id});
    }
    return required;
}

bool is_empty_run(const Plan& plan, const RunResult& result) {
    if (result.served || result.verdict.policy.allowed.contains(checkers::kNothingToCheck))
        return false;
    // After `assize shrink`, a plan may fail without sending any record.
    const auto is_violated = [](const checkers::PropertyVerdict& each) {
        return each.caveat || (each.status == checkers::Status::kViolated &&
                               each.guaranteed == checkers::Guaranteed::kYes);
    };
    const auto sends = [](const ProducerPlan& each) { return SendStream(each).peek() != nullptr; };
    return std::ranges::none_of(result.verdict.properties, is_violated) &&
           !sim::find_by(result.verdict.run_impact.impacts, checkers::Impact::kStuck,
                         &checkers::ImpactTotal::impact) &&
           std::ranges::none_of(plan.producers, sends);
}

}  // namespace assize::scenarios
