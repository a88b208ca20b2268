#include "scenarios/search/confirm/adaptation.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "scenarios/kafka/rejections.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/experiments/minimise.h"
#include "scenarios/run/run.h"
#include "scenarios/search/batch/shrink/ordinary.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/confirm/plan_changes.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::confirm {
namespace {

/// Simulates the plan with the seed that comes `number` places after its own. As on real Kafka, the
/// checkers do not see the internal events of the nodes.
RunResult rehearse(Plan plan, int number) {
    plan.seed += static_cast<std::uint64_t>(number);
    return run(plan, {.sees_nodes = false});
}

sim::Result<Anomaly, std::string> anomaly_in_model(const Plan& plan, std::string_view caveat) {
    const RunResult whole = run(plan);
    if (whole.lacks_verdict()) return sim::Failure(whole.errors.front().what);
    auto anomaly = anomaly_of(whole.verdict, rehearse(plan, 0).verdict, caveat);
    // The code below rejects an anomaly that occurs even without faults. Apply this test only if
    // the anomaly is a stall and Kafka does not guarantee progress in this configuration. Other
    // anomalies are accepted without the test, because some real bugs need no fault.
    if (!anomaly || anomaly->stalled.empty() || anomaly->not_guaranteed.empty()) return anomaly;
    Plan calm = plan;
    calm.faults.clear();
    // Without its faults, the plan may be invalid, because a fault may have created a topic that
    // other parts of the plan name.
    if (!read_plan(to_toml(calm), "") || !shows(*anomaly, rehearse(calm, 0).verdict))
        return anomaly;
    return sim::Failure("the plan itself causes " + to_words(*anomaly) +
                        ": the model shows it without any fault, so there is nothing to confirm. " +
                        anomaly->not_guaranteed);
}

/// Simulates the plan up to kRehearsals times with rehearse(), and returns how many of these runs
/// show the anomaly. Returns std::nullopt if that number is not greater than `to_beat`.
std::optional<int> times_shown(const Plan& plan, const Anomaly& anomaly, int to_beat) {
    int possible = kRehearsals;
    for (int number = 0; number < kRehearsals && possible > to_beat; ++number) {
        const RunResult result = rehearse(plan, number);
        if (result.lacks_verdict() || !shows(anomaly, result.verdict)) possible -= 1;
    }
    return possible > to_beat ? std::optional(possible) : std::nullopt;
}

/// Returns the indexes of the faults, with the mildest fault first. Among equally mild faults, the
/// last fault comes first. The control run tries to omit the faults in this order, because it
/// should differ as little as possible from the original plan.
std::vector<std::size_t> mildest_first(const std::vector<FaultPlan>& faults) {
    using enum model::FaultArea;
    const auto weight = [&](std::size_t index) {
        constexpr std::array kByWeight{kOperator, kNetwork, kPause};
        const FaultAction& action = faults[index].action;
        if (std::holds_alternative<fault::Message>(action)) return std::ptrdiff_t{-1};
        return std::ranges::find(kByWeight, kind_of(action).area.value) - kByWeight.begin();
    };
    std::vector<std::size_t> indexes(faults.size());
    std::iota(indexes.rbegin(), indexes.rend(), 0);
    sim::stable_sort(indexes, {}, weight);
    return indexes;
}

Control control_without(const Plan& plan, std::size_t index) {
    Control control{plan, index, fault_lines_of(plan).at(index)};
    control.plan.faults.erase(control.plan.faults.begin() + static_cast<std::ptrdiff_t>(index));
    // Without the omitted fault, other faults may have no effect, so make them optional.
    for (FaultPlan& fault : control.plan.faults) fault.optional = true;
    return control;
}

enum class ControlRuns : std::uint8_t { kUnfit, kBreakOtherGuarantees, kHold };

ControlRuns try_control(const Plan& plan, const Anomaly& anomaly) {
    // The plan may be invalid, because the omitted fault may have created a topic that other parts
    // of the plan name.
    if (!read_plan(to_toml(plan), "")) return ControlRuns::kUnfit;
    ControlRuns runs = ControlRuns::kHold;
    for (int number = 0; number < kRehearsals; ++number) {
        const RunResult result = rehearse(plan, number);
        if (result.lacks_verdict() || shows(anomaly, result.verdict)) return ControlRuns::kUnfit;
        if (result.verdict.result != checkers::Result::kHeld)
            runs = ControlRuns::kBreakOtherGuarantees;
    }
    return runs;
}

std::optional<Control> control_for(const Plan& plan, const Anomaly& anomaly) {
    std::optional<Control> second_best;
    for (const std::size_t index : mildest_first(plan.faults)) {
        Control control = control_without(plan, index);
        const ControlRuns runs = try_control(control.plan, anomaly);
        if (runs == ControlRuns::kHold) return control;
        if (runs != ControlRuns::kUnfit && !second_best) second_best = std::move(control);
    }
    return second_best;
}

/// Returns true if no rehearsal shows the anomaly. Returns std::nullopt if a
/// rehearsal without a verdict leaves the question open.
std::optional<bool> never_shows(const Plan& plan, const Anomaly& anomaly) {
    bool is_decided = true;
    for (int number = 0; number < kRehearsals; ++number) {
        const RunResult result = rehearse(plan, number);
        if (result.lacks_verdict())
            is_decided = false;
        else if (shows(anomaly, result.verdict))
            return false;
    }
    return is_decided ? std::optional(true) : std::nullopt;
}

MinimisedFaults faults_behind(const Anomaly& anomaly, const Plan& plan,
                              const std::function<bool()>& interrupted) {
    return minimise_faults(faults_by_time(plan), [&](const std::vector<FaultSet>& sets) {
        std::vector<Shows> results;
        for (const FaultSet& each : sets) {
            if (interrupted() || sim::contains(results, Shows::kYes)) break;
            const auto is_gone = never_shows(with_only(plan, each), anomaly);
            results.push_back(!is_gone ? Shows::kUnknown : *is_gone ? Shows::kNo : Shows::kYes);
        }
        return results;
    });
}

}  // namespace

std::vector<Condition> conditions_of(const Plan& plan, const Anomaly& anomaly,
                                     const std::function<bool()>& interrupted) {
    using enum Condition::Kind;
    std::vector<Condition> conditions;
    const auto add = [&](Condition condition, Plan changed) {
        for (FaultPlan& fault : changed.faults) fault.optional = true;
        if (!interrupted() && read_plan(to_toml(changed), ""))
            condition.is_required = never_shows(changed, anomaly);
        conditions.push_back(std::move(condition));
    };
    const MinimisedFaults needed = faults_behind(anomaly, plan, interrupted);
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        conditions.push_back({.kind = kFault, .fault = i});
        if (const bool stays = sim::contains(needed.faults, i); !stays || needed.is_minimal)
            conditions.back().is_required = stays;
        const auto milder = milder_form_of(plan.faults[i].action, plan);
        if (!milder || conditions.back().is_required == false) continue;
        Plan changed = plan;
        changed.faults[i].action = milder->action;
        add({kSeverity, std::string(milder->words), i}, changed);
    }
    const Parts& settings = *std::ranges::find(all_parts(), "settings", &Parts::name);
    const std::vector<std::string> names = names_of_settings(plan);
    for (std::size_t i = 0; i < names.size(); ++i) {
        // The internal topics get their default together with the brokers that it needs, below.
        if (names[i].find(".replication.factor=") == std::string::npos ||
            names[i].starts_with("default."))
            add({kSetting, names[i]}, without(plan, settings, i, i + 1));
    }
    for (const auto& feature : plan.cluster.features) {
        Plan changed = plan;
        changed.cluster.features.erase(feature.first);
        add({kSetting, fmt::format("the feature {}={}", feature.first, feature.second)}, changed);
    }
    if (const Plan three = with_three_replicas(plan); three != plan) add({kFewReplicas}, three);
    return conditions;
}

sim::Result<Adaptation, Obstacle> adapt(Plan plan, std::string_view path, supervisor::Clock clock,
                                        std::string_view caveat) {
    plan.on = "kafka";  // These refusals are the same for all releases.
    plan.clients = std::nullopt;
    if (auto rejections = real::lasting_rejections(plan, path, clock); !rejections.empty())
        return sim::Failure(Obstacle{Obstacle::Kind::kRefused, std::move(rejections)});
    plan.on = std::nullopt;
    if (caveat.empty() && !plan.expected_caveats.empty()) caveat = plan.expected_caveats.front();
    const auto anomaly = anomaly_in_model(plan, caveat);
    if (!anomaly) {
        const FileError reason{.path = std::string(path), .message = anomaly.error()};
        return sim::Failure(Obstacle{Obstacle::Kind::kNothingToSee, {reason}});
    }
    plan.expect.clear();
    plan.expected_caveats.clear();
    plan.limits.clear();
    Adaptation best{.anomaly = *anomaly, .plan = {}, .changes = {}, .shown = -1};
    for (const Substitute substitute : {Substitute::kMessage, Substitute::kTime}) {
        ChangedPlan candidate = with_visible_triggers(plan, substitute);
        if (candidate.plan == best.plan) continue;
        if (const auto shown = times_shown(candidate.plan, *anomaly, best.shown))
            best = {*anomaly, std::move(candidate.plan), std::move(candidate.changes), *shown};
    }
    if (best.shown > 0) best.control = control_for(best.plan, *anomaly);
    return best;
}

}  // namespace assize::scenarios::confirm
