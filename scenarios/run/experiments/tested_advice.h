#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/run/experiments/reruns.h"
#include "scenarios/run/experiments/set_arguments.h"

namespace assize::scenarios {

/// The file from which a plan was made.
struct ChangeablePlan {
    Scenario scenario;
    /// Returns the plan that the command line gives with these further arguments of --set, or
    /// std::nullopt if they are invalid.
    std::function<std::optional<Plan>(const SetArguments&)> load;
};

struct TestedAdvice {
    /// The changes that helped, best first, and then those that could not be tested. Adjacent
    /// entries with the same Advice::set form one fix, and were tested together.
    std::vector<checkers::Advice> advice;
    /// The changes that did not help, or that caused something worse.
    std::vector<checkers::Advice> rejected;
};

/// Runs the plan with each change that its verdict proposes. If no single change removes the main
/// problem, also tries combinations. A change that helps is checked with two further seeds.
/// Source: docs/guides/results.md#how-advice-is-tested.
/// Requires: `reruns` compares with the run of `plan` that has this verdict.
TestedAdvice test_advice(const Plan& plan, const checkers::Verdict& verdict,
                         const ChangeablePlan& source, Reruns reruns);

}  // namespace assize::scenarios
