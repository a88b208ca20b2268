#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/systematic/step_faults.h"
#include "scenarios/search/batch/systematic/steps.h"

namespace assize::scenarios {

/// One fault at one step.
struct FaultCase {
    StepClass step;
    sim::Duration at;  // See ObservedStep::at.
    StepFault fault;
    /// At depth 2, the index of the case whose fault comes first.
    std::optional<std::size_t> after = std::nullopt;
};

/// Returns the plan with a faults phase of the given length, in which more faults can be added. The
/// plan's own faults do not last longer than the original phase allowed. They become optional, and
/// no violation is expected any more, because an added fault can prevent both.
Plan with_room_for_faults(Plan plan, sim::Duration phase);

/// The cases of a systematic hunt, in the order in which they are tried. Each class of steps has
/// one case before any class has two, and gets all its faults at one step before any at the next.
class FaultCases {
public:
    /// Makes the cases with one fault. `steps` come from a run of `base` (see
    /// with_room_for_faults()).
    FaultCases(Plan base, StepFaultRules rules, const std::vector<StepSamples>& steps);

    const std::vector<FaultCase>& all() const { return cases_; }
    const Plan& base() const { return base_; }
    const StepFaultRules& rules() const { return rules_; }
    /// Returns the plan of a case. The plans after the last case have random faults from the cases,
    /// and other seeds.
    Plan plan(std::uint64_t index) const;

    /// Returns the indexes of the cases whose recovery gets a second fault. There is one for each
    /// process and kind of fault, and one for each class of messages and kind of fault.
    const std::vector<std::size_t>& first_faults() const { return first_faults_; }
    /// Appends the cases with two faults. `after` has the steps that followed each of
    /// first_faults(). A class of them belongs to the recovery if it does not occur that late in
    /// `usual`, which are the steps without an added fault.
    void add_second_faults(const std::map<std::size_t, std::vector<StepSamples>>& after,
                           const std::vector<StepSamples>& usual);

private:
    struct RankedCase;
    void rank(const StepSamples& samples, std::optional<std::size_t> after,
              std::vector<RankedCase>& into) const;
    void append(std::vector<RankedCase> ranked);
    Plan random_plan(std::uint64_t seed) const;

    Plan base_;
    StepFaultRules rules_;
    std::vector<FaultCase> cases_;
    std::vector<std::size_t> first_faults_;
    /// The faults from which random plans are made, by StepFault::name. Each name is equally
    /// likely, however many steps and errors it has.
    std::map<std::string, std::vector<StepFault>> pool_;
};

}  // namespace assize::scenarios
