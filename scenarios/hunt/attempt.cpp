#include "scenarios/hunt/attempt.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "scenarios/hunt/crash_failure.h"
#include "scenarios/hunt/probes.h"
#include "scenarios/hunt/trace_features.h"
#include "scenarios/hunt/witness_shape.h"

namespace assize::scenarios {

namespace {

Failure failure_of(const checkers::PropertyVerdict& verdict, const SignatureOf& signature) {
    const std::string caveat(verdict.caveat ? verdict.caveat->id : "");
    return {.property = verdict.name,
            .signature = verdict.caveat ? verdict.name + "-" + caveat : signature(verdict),
            .summary = verdict.summary,
            .expected = verdict.expected,
            .observed = verdict.observed,
            .unpromised = verdict.promise == checkers::Promise::kPromised ? "" : verdict.reason,
            .caveat = caveat};
}

bool is_failure(const checkers::Verdict& verdict, const checkers::PropertyVerdict& property,
                Judged judged, checkers::CaveatPolicy policy) {
    using enum checkers::CaveatChoice;
    if (!property.has_violation()) return false;
    if (judged == Judged::kAll) policy.allows_all = false;
    // Unlike property.choice, this does not include the caveats that the plan expects.
    const auto choice = property.caveat ? policy.choice_for(property.caveat->id) : kNone;
    if (choice != kNone) return choice == kDenied;
    if (judged == Judged::kAll) return true;
    if (property.status != checkers::Status::kViolated) return false;
    if (property.promise != checkers::Promise::kPromised) return false;
    return judged == Judged::kPromises || !verdict.is_accepted(property);
}

/// Returns the violations that the plan expects, but that did not happen.
std::vector<Failure> unmet_expectations(const checkers::Verdict& verdict) {
    std::vector<Failure> failures;
    for (const checkers::Expectation& each : verdict.expectations) {
        const checkers::PropertyVerdict* property = verdict.find(each.property);
        const bool held = !property || property->status == checkers::Status::kHeld ||
                          property->status == checkers::Status::kVacuous;
        if (each.met || each.expected != checkers::Status::kViolated || !held) continue;
        const std::string& name = each.caveat.empty() ? each.property : each.caveat;
        failures.push_back(
            {.property = name,
             .signature = name + std::string(kNotAsExpected),
             .summary = each.caveat.empty()
                            ? "it held, but the scenario expects it to be violated"
                            : "it caused no violation, but the scenario expects one"});
    }
    return failures;
}

void set_ending(Outcome& outcome, const RunResult& result) {
    using enum Outcome::Ending;
    if (result.crash) {
        outcome.ending = kCrashed;
        outcome.failures = {crash_failure(*result.crash)};
    } else if (result.stopped_early && outcome.failures.empty()) {
        outcome.ending = kOverLimit;
        outcome.why =
            result.livelock.value_or("it took more events or virtual time than a run may");
    } else if (result.lacks_verdict()) {
        outcome.ending = kNoVerdict;
        outcome.why = result.errors.front().what;
    } else if (!outcome.failures.empty()) {
        outcome.ending = kViolated;
    } else if (result.interrupted) {
        outcome.ending = kOverLimit;
        outcome.why = "it was interrupted";
    } else if (result.verdict.result == checkers::Result::kUndecided) {
        outcome.ending = kUndecided;
        outcome.why = why_undecided(result.verdict);
    } else {
        outcome.ending = kHeld;
        if (!result.errors.empty()) outcome.why = result.errors.front().what;
    }
}

/// Adds an observer to a run. `observer` points to it from the start of the run to its verdict.
template <class Observer>
void observe_with(const Observer*& observer, RunOptions& options) {
    options.observers.push_back([&observer](sim::Trace& trace) {
        auto made = std::make_unique<Observer>(trace);
        observer = made.get();
        return made;
    });
}

}  // namespace

std::vector<Failure> failures_of(const checkers::Verdict& verdict, const AttemptLimits& limits,
                                 const SignatureOf& signature) {
    std::vector<Failure> failures;
    const checkers::PropertyVerdict* leading = verdict.leading();
    for (const checkers::PropertyVerdict& each : verdict.properties) {
        if (!is_failure(verdict, each, limits.judged, limits.caveats)) continue;
        const auto at = &each == leading ? failures.begin() : failures.end();
        failures.insert(at, failure_of(each, signature));
    }
    std::stable_partition(failures.begin(), failures.end(),
                          [](const Failure& each) { return each.caveat.empty(); });
    return failures;
}

std::string why_undecided(const checkers::Verdict& verdict) {
    for (const checkers::PropertyVerdict& each : verdict.properties) {
        if (each.promise == checkers::Promise::kPromised &&
            each.status == checkers::Status::kUndecided && !verdict.is_accepted(each)) {
            return each.name + ": " + each.summary;
        }
    }
    return {};
}

Outcome attempt(const Plan& plan, const AttemptLimits& limits, RunOptions options) {
    Outcome outcome;
    const WitnessShapes* shapes = nullptr;
    const ProbeRecorder* probes = nullptr;
    const FeatureRecorder* features = nullptr;
    options.over_limit = [&](std::uint64_t events) { return events > limits.max_events; };
    options.max_time = limits.max_time;
    options.caveats = limits.caveats;
    if (limits.judged == Judged::kAll) options.caveats.allows_all = false;
    observe_with(shapes, options);
    observe_with(probes, options);
    if (limits.has_features) observe_with(features, options);
    options.on_verdict = [&](const checkers::Verdict& verdict) {
        outcome.failures = failures_of(verdict, limits, [&](const checkers::PropertyVerdict& each) {
            return shapes->signature(each.name, each.witness);
        });
        if (limits.judged == Judged::kUnexpected && outcome.failures.empty()) {
            outcome.failures = unmet_expectations(verdict);
        }
        outcome.probes = probes->reached();
        if (features) outcome.features = features->features();
        for (const auto* each : verdict.caveats()) outcome.caveats.emplace_back(each->id);
        outcome.has_unscoped_caveat = verdict.has_unscoped_caveat;
    };
    const RunResult result = run(plan, options);
    outcome.trace_hash = result.trace_hash;
    outcome.stats = result.stats;
    outcome.run_impact = result.verdict.run_impact;
    outcome.advice = result.verdict.advice;
    for (const RunError& error : result.errors) {
        if (error.kind == RunError::Kind::kIdleFault) outcome.idle_faults.push_back(error.fault);
    }
    set_ending(outcome, result);
    return outcome;
}

std::string_view to_string(Outcome::Ending ending) {
    switch (ending) {
        case Outcome::Ending::kHeld: return "held";
        case Outcome::Ending::kViolated: return "violated";
        case Outcome::Ending::kUndecided: return "undecided";
        case Outcome::Ending::kCrashed: return "crashed";
        case Outcome::Ending::kOverLimit: return "over limit";
        case Outcome::Ending::kNoVerdict: return "no verdict";
    }
    return "";
}

}  // namespace assize::scenarios
