#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/outcome.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Selects what counts as a failure of a run. `assize run` accepts a violation that the plan
/// expects. A tool that tries to reproduce the violation must count it as a failure instead.
enum class Judged : std::uint8_t {
    kAsRun,  // Whatever makes `assize run` fail (see checkers::objections_to()).
    /// Like kAsRun, with two differences. A violation of a promised guarantee is a failure even if
    /// the plan expects it. The absence of an expected violation is not a failure.
    kGuarantees,
    /// Also counts violations of guarantees that were not promised, such as losses with acks=1.
    kAll,
};

/// The prefix of Failure::property when a limit of the scenario is exceeded.
inline constexpr std::string_view kLimitPrefix = "limit.";
/// The suffix of Failure::signature when an expectation is not met.
inline constexpr std::string_view kNotAsExpected = "-not-as-expected";

/// The factor by which limits of real time grow for a plan with real processes.
inline constexpr int kSlownessOfRealRuns = 30;
inline int slowness_of(const Plan& plan) {
    return has_real_processes(plan) ? kSlownessOfRealRuns : 1;
}

/// The steps that a run lists in Outcome::steps.
enum class ListedSteps : std::uint8_t { kNone, kAll, kAfterLastFault };

/// Limits of one run of a hunt.
struct AttemptLimits {
    std::uint64_t max_events = 5'000'000;
    sim::Duration max_time = sim::Duration::seconds(1'800);  // The limit in virtual time.
    Judged judged = Judged::kGuarantees;
    /// Decides whether a violation with a known cause (a caveat) is a failure. A caveat in
    /// `caveats.denied` is a failure, and a caveat in `caveats.allowed` is not, whatever `judged`
    /// says. With Judged::kAll, `caveats.allows_all` is ignored.
    checkers::CaveatPolicy caveats = {.allows_all = true};
    /// True with --strict. An impact on users then fails the run even if no guarantee is violated.
    bool strict = false;
    /// If true, a plan with real processes also fails if the model behaves differently (see
    /// differences.h).
    bool compares = false;
    ListedSteps steps = ListedSteps::kNone;
};

using SignatureOf = std::function<std::string(const checkers::PropertyVerdict&)>;

/// Returns the violations that count as failures, most important first. Violations with a known
/// cause come last, and their signature is derived from that cause.
std::vector<Failure> failures_of(const checkers::Verdict& verdict, const AttemptLimits& limits,
                                 const SignatureOf& signature);

/// Runs a plan in this process and summarizes the result. Overwrites the limits, `caveats` and
/// `on_verdict` in `options`.
/// Requires: No other simulation exists in this thread.
Outcome attempt(const Plan& plan, const AttemptLimits& limits = {}, RunOptions options = {});

/// Returns the failure for a run in which the code under test crashed. `message` is the crash
/// message. Its first line becomes the summary, and the rest, such as a backtrace, becomes
/// `observed`.
///
/// Crashes with the same first line get the same signature. Numbers and any text after "; " are
/// ignored in this comparison.
Failure crash_failure(std::string_view message);
/// Like crash_failure(), but for a run in which an assertion of a checker failed.
Failure internal_failure(std::string_view message);

}  // namespace assize::scenarios
