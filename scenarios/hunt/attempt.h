#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/hunt/outcome.h"
#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The violations that count as failures of a run.
enum class Judged : std::uint8_t {
    kPromises,  // Those of promised guarantees.
    kAll,       // Also those that no promise covers, such as losses with acks=1.
    /// Those of promised guarantees that the plan does not expect (Plan::expect), and expectations
    /// that are not met.
    kUnexpected,
};

/// The end of the signature of an expectation that is not met.
inline constexpr std::string_view kNotAsExpected = "-not-as-expected";

/// Limits of one run of a hunt.
struct AttemptLimits {
    std::uint64_t max_events = 5'000'000;
    sim::Duration max_time = sim::Duration::seconds(1'800);  // Virtual.
    Judged judged = Judged::kPromises;
    /// Its ids take precedence over `judged`, and Judged::kAll over its `allows_all`.
    checkers::CaveatPolicy caveats = {.allows_all = true};
    bool has_features = false;  // True if Outcome::features are recorded.
};

using SignatureOf = std::function<std::string(const checkers::PropertyVerdict&)>;

/// Returns the violations that count, the leading one first. Those with a known cause come last,
/// and have its signature.
std::vector<Failure> failures_of(const checkers::Verdict& verdict, const AttemptLimits& limits,
                                 const SignatureOf& signature);

/// Returns "property: reason" for the first promise that is undecided; empty if none is.
std::string why_undecided(const checkers::Verdict& verdict);

/// Runs a plan in this process and sums up the result. Sets the limits, `caveats` and `on_verdict`
/// of `options`. Requires: no other simulation exists in this thread.
Outcome attempt(const Plan& plan, const AttemptLimits& limits = {}, RunOptions options = {});

}  // namespace assize::scenarios
