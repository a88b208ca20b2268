#include "scenarios/tools/hunt/app/session_outcome.h"

#include <fmt/format.h>

#include <csignal>

#include "reports/story/headline.h"
#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/tools/hunt/app/aimed_faults.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

bool is_about_application(const std::string& property) {
    return property.starts_with("app.");
}

std::string signature_in(const Plan& plan, const std::string& property) {
    sim::RunningHash hash;
    hash.add(std::string_view(plan.scenario));
    hash.add(std::string_view(plan.title));
    return fmt::format("{}-{:08x}", property, hash.value() >> 32U);
}

Outcome outcome_without_verdict(const HuntedSession& session) {
    using enum Outcome::Ending;
    if (!session.exit_status) return {kOverLimit, "the session did not end"};
    const int status = *session.exit_status;
    const std::string why = fmt::format("assize serve ended with exit code {}", status);
    const std::set<int> crashes{5, 70, 128 + SIGABRT, 128 + SIGSEGV};
    if (!crashes.contains(status)) return {kNoVerdict, why};
    return {.ending = kCrashed,
            .failures = {{.property = kCrashProperty,
                          .signature = signature_in(session.plan, kCrashProperty),
                          .summary = why + ": see output.txt"}}};
}

}  // namespace

Outcome outcome_of(const HuntedSession& session, const AttemptLimits& limits) {
    using enum Outcome::Ending;
    if (!session.summary) return outcome_without_verdict(session);
    const checkers::Verdict& verdict = session.summary->verdict;
    Outcome outcome{.ending = kUndecided, .trace_hash = session.summary->trace_hash};
    outcome.stats.events = static_cast<std::uint64_t>(session.summary->stats.events);
    outcome.stats.virtual_time = sim::Duration::nanoseconds(session.summary->stats.virtual_ns);
    for (const auto* each : verdict.caveats()) outcome.caveats.emplace_back(each->id);
    outcome.failures = failures_of(verdict, limits, [&](const checkers::PropertyVerdict& each) {
        return signature_in(session.plan, each.name);
    });
    std::erase_if(outcome.failures, [&](const Failure& each) {
        if (is_about_application(each.property) && !outcome.caveats.empty()) {
            outcome.why = "a known cause in Kafka broke a promise: " + outcome.caveats.front();
            return true;
        }
        if (each.property != "app.progress" || !may_stop_application(session.plan)) return false;
        outcome.why = "no progress after an error at which an application may give up";
        return true;
    });
    const reports::Headline headline = reports::headline_of(verdict);
    for (Failure& each : outcome.failures) {
        if (!headline.impact || headline.impact->property != each.property) continue;
        each.summary =
            fmt::format("{}: {}", reports::in_words(*headline.impact), headline.about->summary);
    }
    if (!outcome.failures.empty()) {
        outcome.ending = kViolated;
    } else if (outcome.why.empty() && verdict.result == checkers::Result::kUndecided) {
        outcome.why = checkers::why_undecided(verdict);
        if (session.exit_status == static_cast<int>(ExitCode::kBadInput))
            outcome.ending = kIdleFault;
    } else if (outcome.why.empty() && session.exit_status != 0 && outcome.caveats.empty()) {
        outcome.why = fmt::format("exit code {} of the session", session.exit_status.value_or(-1));
    } else if (outcome.why.empty()) {
        outcome.ending = kHeld;
    }
    return outcome;
}

std::vector<std::string> fired_in(const HuntedSession& session) {
    std::vector<std::string> kinds;
    if (!session.summary) return kinds;
    for (const std::int64_t number : session.summary->faults_fired) {
        const auto index = static_cast<std::size_t>(number - 1);
        // COMMAND can add faults through the API.
        if (index >= session.plan.faults.size()) continue;
        kinds.push_back(kind_in_words(session.plan.faults[index].action));
    }
    return kinds;
}

std::set<std::string> unchecked_in(const HuntedSession& session) {
    std::set<std::string> sentences;
    for (const checkers::PropertyVerdict& each : session.summary->verdict.properties) {
        if (!is_about_application(each.name) || each.status != checkers::Status::kUndecided)
            continue;
        sentences.insert(each.name + ": " + (each.summary.empty() ? each.reason : each.summary));
    }
    return sentences;
}

}  // namespace assize::scenarios
