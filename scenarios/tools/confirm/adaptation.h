#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/tools/confirm/anomaly.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

/// The number of rehearsals by which a plan is judged.
inline constexpr int kRehearsals = 10;

/// Runs a plan in the model, and checks it without the events inside its nodes. Rehearsal 0 has
/// the events of an ordinary run. Each other one has its own seed, and nodes that are slow like
/// JVMs: to start, at the first request of each API, and now and then at any message. The higher
/// the number, the busier is their machine.
/// Requires: no other simulation exists in this thread.
RunResult rehearse(Plan plan, int number);

/// The plan without its decisive fault, in which the model never shows the anomaly.
struct Control {
    Plan plan;
    std::size_t fault;    // Index of that fault in Adaptation::plan.
    std::string without;  // The fault in one line: `at = "3s", crash = "broker-1", for = "1s"`.
};

/// A plan that real processes can be given. Neither plan has expectations.
struct Adaptation {
    Anomaly anomaly;
    Plan plan;
    std::vector<std::string> changes;  // A sentence for each; empty if the plan is unchanged.
    int shown = 0;                     // The rehearsals of `plan` that show the anomaly.
    /// None if the plan has no fault, or if the anomaly needs no single one.
    std::optional<Control> control = std::nullopt;
};

/// The reason why a plan cannot be confirmed.
struct Obstacle {
    enum class Kind : bool { kRefused, kNothingToSee };
    Kind kind;
    std::vector<FileError> reasons;  // Not empty.
};

/// Finds the anomaly of a plan, makes its triggers visible, stretches its times for JVMs, and finds
/// the control plan. Runs the model some 20 to 300 times; the result depends only on the arguments.
/// `path` is the file of the plan. An empty `caveat` stands for the first that the plan expects.
/// Requires: no other simulation exists in this thread.
sim::Result<Adaptation, Obstacle> adapt(const Plan& plan, std::string_view path,
                                        std::string_view caveat = {});

}  // namespace assize::scenarios::confirm
