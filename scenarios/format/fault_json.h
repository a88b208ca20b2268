#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/secrets.h"
#include "sim/result.h"

namespace assize::scenarios {

// The tables of a scenario file as JSON, read by the same code as TOML. The scenario is the one
// whose nodes, clients and users they may name.

/// The first error in a JSON value.
struct FieldError {
    std::string message;
    std::optional<std::string> field = std::nullopt;  // Such as "cut.from.0"; none: the whole.
};

/// Reads a [[fault]]. Without `at` and `when` it is at 0s. Passwords become stand-ins.
sim::Result<FaultPlan, FieldError> read_fault(const nlohmann::ordered_json& fault,
                                              const Scenario& scenario, Secrets& secrets);
/// Does the same with a text that has only stand-ins. Returns none if it is invalid.
std::optional<FaultPlan> read_fault_text(std::string_view json, const Scenario& scenario);
/// Reads the value of `when`; `by` must not be random.
sim::Result<EventPattern, FieldError> read_event_pattern(const nlohmann::ordered_json& pattern,
                                                         const Scenario& scenario);
/// Returns the table that read_fault() reads.
nlohmann::ordered_json fault_json(const FaultPlan& fault);

/// Returns all actions: [{"name", "meaning", "example", "area", "at_once", "schema"}].
nlohmann::ordered_json actions_json();
/// Returns the JSON Schema of the argument of read_fault().
nlohmann::ordered_json fault_schema();

}  // namespace assize::scenarios
