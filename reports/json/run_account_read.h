#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "checkers/verdict.h"
#include "reports/json/json_members.h"

namespace assize::reports {

// Both read what account_json() wrote. `error` becomes the first member that makes no sense, unless
// there is an error already.

/// Reads the member "account". Requires: there is one.
checkers::RunImpact read_run_account(JsonMembers& members, std::string& error);

/// Reads one element of "advice"; `where` is its path.
checkers::Advice read_advice(const nlohmann::ordered_json& json, const std::string& where,
                             std::string& error);

}  // namespace assize::reports
