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

// These functions read and write the tables of a scenario file as JSON, with the same code that
// handles TOML. A table may refer to the nodes, clients and users of the `scenario` argument.

/// Describes why a JSON value is invalid. If the value has several errors, this is the first one.
struct FieldError {
    std::string message;
    /// The path of the invalid field, such as "cut.from.0". Empty if the whole value is invalid.
    std::optional<std::string> field = std::nullopt;
};

/// Reads a [[fault]] table. If the table has neither `at` nor `when`, the fault starts at 0s.
/// Passwords are replaced by stand-ins such as "[hidden-1]".
sim::Result<FaultPlan, FieldError> read_fault(const nlohmann::ordered_json& fault,
                                              const Scenario& scenario, Secrets& secrets);
/// Like read_fault(), but reads JSON text whose passwords have already been replaced by stand-ins.
/// Returns std::nullopt if the text is invalid.
std::optional<FaultPlan> read_fault_text(std::string_view json, const Scenario& scenario);
/// Reads the value of a fault's `when` key. The target in `by` must not be random.
sim::Result<EventPattern, FieldError> read_event_pattern(const nlohmann::ordered_json& pattern,
                                                         const Scenario& scenario);
/// Returns the fault in the JSON form that read_fault() accepts.
nlohmann::ordered_json fault_json(const FaultPlan& fault);

/// Returns an array that describes all actions. Each element has the fields "name", "meaning",
/// "example", "area", "at_once" and "schema".
nlohmann::ordered_json actions_json();
/// Returns the JSON Schema of the argument of read_fault().
nlohmann::ordered_json fault_schema();

}  // namespace assize::scenarios
