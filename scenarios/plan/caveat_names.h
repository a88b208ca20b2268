#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checkers/verdict.h"

namespace assize::scenarios {

/// Returns an error message with a suggestion if no caveat has this id.
std::optional<std::string> check_caveat_id(std::string_view id);

/// Returns the options that give a command this policy: " --allow a,b --deny c", or an empty text.
/// No option stands for `allows_all`. With `strict` they begin with " --strict".
std::string policy_options(const checkers::CaveatPolicy& policy, bool strict);

}  // namespace assize::scenarios
