#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/batch/outcome.h"
#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The failures of a run. Searches for a known failure must see it even if the plan expects it.
enum class Judged : std::uint8_t {
    kAsRun,     // Those for which `assize run` fails: see checkers::objections_to().
    kPromises,  // Also expected violations of promised guarantees, but no missing violation.
    kAll,       // Also violations that no promise covers, such as losses with acks=1.
};

/// The start of Failure::property for a limit of the scenario.
inline constexpr std::string_view kLimitPrefix = "limit.";
/// The end of the signature of an expectation that is not met.
inline constexpr std::string_view kNotAsExpected = "-not-as-expected";

/// Limits of one run of a hunt.
struct AttemptLimits {
    std::uint64_t max_events = 5'000'000;
    sim::Duration max_time = sim::Duration::seconds(1'800);  // Virtual.
    Judged judged = Judged::kPromises;
    /// Its ids take precedence over `judged`, and Judged::kAll over its `allows_all`.
    checkers::CaveatPolicy caveats = {.allows_all = true};
    bool strict = false;  // See Verdict::is_strict.
};

using SignatureOf = std::function<std::string(const checkers::PropertyVerdict&)>;

/// Returns the violations that count, the leading one first. Those with a known cause come last,
/// and have its signature.
std::vector<Failure> failures_of(const checkers::Verdict& verdict, const AttemptLimits& limits,
                                 const SignatureOf& signature);

/// Runs a plan in this process and sums up the result. Sets the limits, `caveats` and `on_verdict`
/// of `options`. Requires: no other simulation exists in this thread.
Outcome attempt(const Plan& plan, const AttemptLimits& limits = {}, RunOptions options = {});

/// Returns the failure of a run in which the code under test crashed. `message` is the text that it
/// left: the first line is the summary, and the rest, such as a backtrace, is `observed`.
///
/// Crashes with the same first line are of one kind, whatever numbers it contains. Context after
/// "; " does not count.
Failure crash_failure(std::string_view message);
/// Does the same for a run in which an assertion of a checker failed.
Failure internal_failure(std::string_view message);

}  // namespace assize::scenarios
