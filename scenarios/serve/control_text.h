#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace assize::scenarios {

// These functions format the responses of the HTTP API (docs/reference/http-api.md) as the output
// of `assize ctl`. They throw an exception if a JSON member is missing.

std::string cluster_text(const nlohmann::ordered_json& cluster);
std::string fault_line(const nlohmann::ordered_json& fault);
/// Returns one line for each fault that has not ended.
std::string fault_lines(const nlohmann::ordered_json& faults);
std::string healing_text(const nlohmann::ordered_json& faults);
std::string verdict_so_far_text(const nlohmann::ordered_json& verdict);
std::string reset_text(const nlohmann::ordered_json& reset);

}  // namespace assize::scenarios
