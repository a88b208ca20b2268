#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/plan.h"
#include "scenarios/search/confirm/anomaly.h"
#include "sim/native/supervisor/event_loop.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

/// The number of seeds with which the model runs a plan before real Kafka does. These simulated
/// runs are called rehearsals.
inline constexpr int kRehearsals = 10;

/// The plan for the control run. It omits the fault that causes the anomaly, so the model never
/// shows the anomaly with this plan.
struct Control {
    Plan plan;
    std::size_t fault;  // The index of the omitted fault in Adaptation::plan.
    /// The omitted fault in one line, such as `at = "3s", crash = "broker-1", for = "1s"`.
    std::string without;
};

/// A plan that was adapted to run on real Kafka processes. The expected results ([expect]) and
/// Plan::on are removed from both the adapted plan and its control plan.
struct Adaptation {
    Anomaly anomaly;
    Plan plan;
    /// One sentence for each change that was made to the original plan.
    std::vector<std::string> changes;
    int shown = 0;  // The number of rehearsals of `plan` that show the anomaly.
    /// The plan for the control run, which omits the fault that causes the anomaly. It is
    /// std::nullopt if `plan` has no fault, or if removing any single fault does not prevent the
    /// anomaly.
    std::optional<Control> control = std::nullopt;
};

/// The reason why a plan cannot be confirmed.
struct Obstacle {
    enum class Kind : bool { kRefused, kNothingToSee };
    Kind kind;
    std::vector<FileError> reasons;  // Never empty.
};

/// Adapts a plan to real Kafka in these steps:
/// 1. Finds the anomaly of the plan.
/// 2. Replaces each fault trigger that cannot be observed on a real node.
/// 3. Finds the control plan.
///
/// This takes about 20 simulated runs, and up to 10 more for each fault. The result depends only on
/// the arguments.
///
/// `path` is the file of the plan, and `clock` decides which faults real nodes support. If `caveat`
/// is empty, the first caveat that the plan expects is used.
/// Requires: no other simulation exists in this thread.
sim::Result<Adaptation, Obstacle> adapt(Plan plan, std::string_view path, supervisor::Clock clock,
                                        std::string_view caveat = {});

/// Something unusual in a plan, and whether the model needs it to show the anomaly.
struct Condition {
    enum class Kind : std::uint8_t { kFault, kSeverity, kSetting, kFewReplicas };
    Kind kind;
    /// The setting, or MilderFault::words. Empty for the other kinds.
    std::string words = {};
    std::size_t fault = 0;  // For kFault and kSeverity, the index in Plan::faults.
    /// True if no rehearsal shows the anomaly without this condition, and false if one does. Empty
    /// if that is unknown, for example because the plan is invalid without the condition.
    std::optional<bool> is_required = std::nullopt;
};

/// Minimises the faults. Then rehearses the plan with each fault in a milder form, with each
/// setting at its default, and with three replicas. Only one thing is changed at a time. That takes
/// up to kRehearsals runs for each condition. The remaining conditions stay unknown once
/// `interrupted` returns true. Requires: no other simulation exists in this thread.
std::vector<Condition> conditions_of(const Plan& plan, const Anomaly& anomaly,
                                     const std::function<bool()>& interrupted);

}  // namespace assize::scenarios::confirm
