#include "scenarios/search/batch/attempt.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "model/events/trial.h"
#include "reports/story/headline.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/observers/probes/probes.h"
#include "scenarios/search/batch/observers/race_recorder.h"
#include "scenarios/search/batch/observers/witness_shape.h"
#include "scenarios/search/batch/systematic/steps.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {
namespace {

Failure failure_of(const checkers::PropertyVerdict& verdict, const SignatureOf& signature) {
    const std::string caveat(verdict.caveat ? verdict.caveat->id : "");
    return {.property = verdict.name,
            .signature = verdict.caveat ? verdict.name + "-" + caveat : signature(verdict),
            .summary = verdict.summary,
            .expected = verdict.expected,
            .observed = verdict.observed,
            .why_not_guaranteed =
                verdict.guaranteed == checkers::Guaranteed::kYes ? "" : verdict.reason,
            .caveat = caveat,
            .responsible = verdict.responsible};
}

/// Requires: The objection is about an effect.
std::string effect_in_words(const checkers::Objection& objection,
                            const checkers::Verdict& verdict) {
    if (const checkers::ImpactTotal* impact = objection.impact) {
        return fmt::format("{} of {} {}: {}", impact->records, impact->of, impact->what,
                           objection.property ? objection.property->summary : impact->sentence);
    }
    const checkers::RunImpact& all = verdict.run_impact;
    if (objection.effect == checkers::effect::kFailedSends)
        return fmt::format("{} of {} sends were acknowledged", all.acknowledged, all.sent);
    const checkers::ClientOutage& outage = *checkers::longest_outage(all);
    return fmt::format("{} waited for {}: {}", outage.client, outage.partition, outage.cause);
}

/// Converts an objection, which is one reason why a run fails, to a Failure.
/// Requires: The objection is not about a violated guarantee.
Failure failure_of(const checkers::Objection& objection, const checkers::Verdict& verdict,
                   const SignatureOf& signature) {
    const auto named = [&](const std::string& name, std::string summary) {
        return Failure{name, signature({.name = name, .reason = {}}), std::move(summary)};
    };
    if (const checkers::LimitVerdict* limit = objection.limit) {
        const auto name = fmt::format("{}{}", kLimitPrefix, to_string(limit->limit.measure));
        return {name, name + "-exceeded", reports::in_words(*limit) + "; " + limit->detail};
    }
    if (objection.kind == checkers::Objection::Kind::kCommand)
        return named(std::string(kCommandProperty), verdict.command_failure->what);
    if (objection.kind == checkers::Objection::Kind::kEffect) {
        Failure failure =
            named(fmt::format("effect.{}", objection.effect), effect_in_words(objection, verdict));
        failure.effect = objection.effect;
        return failure;
    }
    const checkers::Expectation& expected = *objection.expectation;
    const std::string& name = expected.caveat.empty() ? expected.property : expected.caveat;
    return {name, name + std::string(kNotAsExpected),
            expected.caveat.empty()
                ? fmt::format(
                      "it is {}, but the scenario expects it to be {}",
                      objection.property ? to_string(objection.property->status) : "not checked",
                      to_string(expected.expected))
                : "it caused no violation, but the scenario expects one"};
}

void set_ending(Outcome& outcome, const RunResult& result) {
    using enum Outcome::Ending;
    const auto end = [&](Outcome::Ending ending, std::string why = {}) {
        outcome.ending = ending;
        outcome.why = std::move(why);
    };
    const ExitCode code = exit_code_of(result);
    if (result.crash) outcome.failures = {crash_failure(*result.crash)};
    if (result.crash) return end(kCrashed);
    if (result.stopped_early && outcome.failures.empty()) {
        if (result.livelock) outcome.undecided = "it was in a livelock";
        return end(kOverLimit,
                   result.livelock.value_or("it took more events or virtual time than a run may"));
    }
    if (result.lacks_verdict()) return end(kNoVerdict, result.errors.front().what);
    if (code == ExitCode::kNothingRan) {
        outcome.failures.clear();
        return end(kNothingRan, "no producer has any records to send");
    }
    if (!outcome.failures.empty()) return end(kViolated);
    if (result.interrupted) return end(kOverLimit, "it was interrupted");
    const std::string why = checkers::why_undecided(result.verdict);
    outcome.undecided = checkers::undecided_check(result.verdict);
    end(!outcome.idle_faults.empty() ? kIdleFault : why.empty() ? kHeld : kUndecided, why);
}

/// Collects the faults that have started. The plan that was given to attempt() does not show them,
/// because the run may branch to another plan.
struct StartedFaults final : sim::TraceSubscriber {
    explicit StartedFaults(sim::Trace& of_run) : trace(of_run) { trace.subscribe(*this); }
    ~StartedFaults() override { trace.unsubscribe(*this); }
    void on_event(const sim::Event& event) override {
        if (const auto* began = event.as<model::FaultBegan>()) kinds[began->fault] = began->action;
    }
    bool takes_run(const sim::Event&) override { return true; }

    sim::Trace& trace;
    std::map<std::int64_t, std::string> kinds;  // By the index in Plan::faults.
};

void set_effects_of_faults(Outcome& outcome, const RunResult& result,
                           std::map<std::int64_t, std::string> started) {
    for (const RunError& error : result.errors) {
        if (error.kind != RunError::Kind::kIdleFault) continue;
        outcome.idle_faults.push_back(error.fault);
        started.erase(error.fault);
    }
    for (const reports::IdleFault& each : result.idle_faults) started.erase(each.fault);
    outcome.effective_faults = sim::keys_of(started);
    for (auto& [index, kind] : started) outcome.fired.push_back(std::move(kind));
}

/// Adds an observer to a run. `observer` is valid from the start of the run until its verdict.
template <class Observer, class... Arguments>
void observe_with(const Observer*& observer, RunOptions& options, const Arguments&... arguments) {
    options.observers.push_back([&observer, &arguments...](sim::Trace& trace) {
        auto made = std::make_unique<Observer>(trace, arguments...);
        observer = made.get();
        return made;
    });
}

/// Adds the differences between a real run, whose nodes had the release `version`, and the model.
void compare_with_model(Outcome& outcome, const Plan& plan, const std::string& version,
                        const Symptoms& real, const RunOptions& of_real) {
    const auto found = differences_from_model(real, [&](bool is_real, std::uint64_t offset) {
        Plan other = is_real ? plan : simulated_twin_of(plan, version);
        other.seed += offset;
        Symptoms symptoms;
        const RunResult result = run_for_symptoms(other,
                                                  {.max_time = of_real.max_time,
                                                   .over_limit = of_real.over_limit,
                                                   .sees_nodes = !plan.on},
                                                  symptoms);
        const bool is_complete = !result.lacks_verdict() && !result.stopped_early && !result.crash;
        return is_complete ? std::optional(symptoms) : std::nullopt;
    });
    if (found) outcome.failures.insert(outcome.failures.end(), found->begin(), found->end());
    if (!outcome.failures.empty()) {
        outcome.ending = Outcome::Ending::kViolated;
    } else if (!found) {
        outcome.ending = Outcome::Ending::kUndecided;
        outcome.why = "not compared: a further run of the plan has no verdict";
    }
}

}  // namespace

void take_verdict(Outcome& outcome, const checkers::Verdict& verdict, const AttemptLimits& limits,
                  const SignatureOf& signature) {
    using checkers::Objection;
    const std::vector<Objection> objections = checkers::objections_to(verdict);
    const bool lists_all = limits.judged == Judged::kAll;
    std::vector<Failure>& failures = outcome.failures;
    const checkers::PropertyVerdict* leading = verdict.leading();
    for (const checkers::PropertyVerdict& each : verdict.properties) {
        if (each.status == checkers::Status::kHeld) outcome.held.push_back(each.name);
        if (each.status == checkers::Status::kUndecided)
            outcome.doubts.push_back({each.name, {}, each.summary});
        if (!each.has_violation()) continue;
        outcome.violated.push_back(each.name);
        const Objection* objection = sim::find_by(objections, &each, &Objection::property);
        const bool is_allowed = each.caveat && limits.caveats.allowed.contains(each.caveat->id);
        if (!objection && (!lists_all || is_allowed)) continue;
        const auto at = &each == leading ? failures.begin() : failures.end();
        failures.insert(at, failure_of(each, signature))->effect =
            objection ? objection->effect : "";
    }
    sim::stable_partition(failures, [](const Failure& each) { return each.caveat.empty(); });
    for (const Objection& each : objections) {
        if (!lists_all && !(each.property && each.property->has_violation()))
            failures.push_back(failure_of(each, verdict, signature));
    }
    for (const auto* each : verdict.caveats()) outcome.caveats.emplace_back(each->id);
}

Outcome attempt(const Plan& plan, const AttemptLimits& limits, RunOptions options) {
    Outcome outcome;
    const WitnessShapes* shapes = nullptr;
    const ProbeRecorder* probes = nullptr;
    const RaceRecorder* recorder = nullptr;
    const StartedFaults* started = nullptr;
    options.over_limit = [&](std::uint64_t events) { return events > limits.max_events; };
    options.max_time = limits.max_time;
    options.caveats = limits.caveats;
    options.strict = limits.strict;
    if (limits.judged == Judged::kAll) options.caveats.allows_all = false;
    observe_with(shapes, options);
    observe_with(probes, options);
    observe_with(started, options);
    std::map<std::int64_t, std::string> fired;
    observe_with(recorder, options, plan.faults);
    const StepRecorder* steps = nullptr;
    const auto after_fault = limits.steps == ListedSteps::kAfterLastFault
                                 ? std::optional<std::int64_t>(std::ssize(plan.faults) - 1)
                                 : std::nullopt;
    if (limits.steps != ListedSteps::kNone) observe_with(steps, options, after_fault);
    options.on_verdict = [&](const checkers::Verdict& verdict) {
        take_verdict(outcome, verdict, limits, [&](const checkers::PropertyVerdict& each) {
            return shapes->signature(each.name, each.witness);
        });
        fired = started->kinds;
        outcome.probes = probes->reached();
        for (const std::string& race : recorder->reached()) outcome.probes.push_back(race);
        outcome.has_unscoped_caveat = verdict.has_unscoped_caveat;
        if (steps) outcome.steps = steps->samples();
    };
    Symptoms symptoms;
    const RunResult result =
        limits.compares ? run_for_symptoms(plan, options, symptoms) : run(plan, options);
    outcome.trace_hash = result.trace_hash;
    outcome.stats = result.stats;
    outcome.coverage = result.coverage;
    if (result.target) outcome.unusual_errors = sim::keys_of(result.target->unusual_errors);
    outcome.run_impact = result.verdict.run_impact;
    outcome.advice = result.verdict.advice;
    outcome.has_random_faults = std::ranges::any_of(plan.faults, &FaultPlan::drawn);
    set_effects_of_faults(outcome, result, std::move(fired));
    set_ending(outcome, result);
    if (limits.compares && result.target && outcome.has_verdict() && !result.stopped_early)
        compare_with_model(outcome, plan, result.target->version, symptoms, options);
    return outcome;
}

}  // namespace assize::scenarios
