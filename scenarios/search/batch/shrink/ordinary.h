#pragma once

// Changes that make a plan look like what operators see every day. A failure that survives them is
// more convincing, even if the plan becomes larger.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

inline constexpr std::int16_t kUsualReplicas = 3;

/// Gives three replicas to each topic that has fewer, including the internal topics, and adds the
/// brokers that this needs. Existing replicas and preferred leaders stay where they are. Returns
/// the same plan if no topic has fewer than three replicas.
Plan with_three_replicas(Plan plan);

/// Returns true if a topic has at least three replicas in `plan`, and fewer in `candidate`.
bool loses_third_replica(const Plan& plan, const Plan& candidate);

struct MilderFault {
    FaultAction action;
    std::string_view words;  // For example, "a crash instead of a clean shutdown".
};

/// Returns the next more ordinary form of a fault of the plan, if it has one. A lost disk or a
/// power loss becomes a crash, a crash becomes a clean shutdown, and a late message becomes a lost
/// one. No shrinking step makes the opposite change.
std::optional<MilderFault> milder_form_of(const FaultAction& action, const Plan& plan);

/// Returns the plan with three replicas, and then the plans in which one fault is milder.
std::vector<Plan> make_ordinary(const Plan& plan);

}  // namespace assize::scenarios
