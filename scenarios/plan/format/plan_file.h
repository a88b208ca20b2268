#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/secrets.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The only supported version of plan files.
inline constexpr int kPlanVersion = 1;

/// Whether a plan file includes the keys that have default values. Both forms are read back as the
/// same plan. A saved plan must keep its meaning, so the defaults are part of the format, and
/// changing one requires a new kPlanVersion.
enum class Defaults : std::uint8_t { kWritten, kOmitted };

/// Converts a plan to an equivalent scenario, which has no random parts.
Scenario as_scenario(const Plan& plan);

/// Returns the text of the plan file. Reading this text gives an equal plan, except for the line
/// numbers of faults.
std::string to_toml(const Plan& plan, Defaults defaults = Defaults::kWritten);

/// Returns the text of a plan for a report, in which the commands of [app] have no secrets.
std::string plan_without_secrets(const std::string& text);

/// Returns the TOML line for the action of a fault, such as `crash = "broker-1"`.
std::string action_line(const FaultPlan& fault);

/// Returns one line for each fault, such as `at = "1s", crash = "broker-1", for = "2s"`.
std::vector<std::string> fault_lines_of(const Plan& plan);

/// Returns true if the text is a plan file, which means that it has the top-level key `plan`.
/// Returns false for a scenario and for invalid TOML.
bool is_plan(std::string_view text);

/// Reads a plan file. The arguments have the same meaning as in read_scenario().
/// Fails: The file is invalid. The result lists all errors in file order.
sim::Result<Plan, std::vector<FileError>> read_plan(std::string_view text, std::string_view path,
                                                    std::span<const std::string> settings = {},
                                                    const BrokerFile& broker_file = {},
                                                    Secrets* secrets = nullptr);

}  // namespace assize::scenarios
