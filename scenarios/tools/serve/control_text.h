#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace assize::scenarios {

// The replies of docs/control.md as the lines of `assize ctl`. They throw if a member is missing.

std::string cluster_text(const nlohmann::ordered_json& cluster);
std::string fault_line(const nlohmann::ordered_json& fault);
/// Leaves out the faults that are over.
std::string fault_lines(const nlohmann::ordered_json& faults);
std::string healing_text(const nlohmann::ordered_json& faults);
std::string verdict_so_far_text(const nlohmann::ordered_json& verdict);
std::string reset_text(const nlohmann::ordered_json& reset);

}  // namespace assize::scenarios
