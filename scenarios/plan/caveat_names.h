#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checkers/verdict.h"

namespace assize::scenarios {

/// Allowing this name allows every caveat. The plans of the swarm's hunt have it.
inline constexpr std::string_view kKnownCauses = "known-causes";

/// Returns an error message with a suggestion if no caveat has this id.
std::optional<std::string> check_caveat_id(std::string_view id);

/// Returns an error message with a suggestion if --allow does not accept this name.
std::optional<std::string> check_allowed_name(std::string_view name);
/// Returns an error message with a suggestion if the name is neither an effect nor a caveat.
std::optional<std::string> check_denied_name(std::string_view name);

/// Combines the plan's policy with the command line's policy. The command line takes precedence.
checkers::CaveatPolicy combined_policy(const checkers::CaveatPolicy& of_plan,
                                       const checkers::CaveatPolicy& given, bool strict);

/// Returns the command-line options that select this policy, such as " --allow a,b --deny c". The
/// result may be empty. It starts with " --strict" if `strict` is true. `policy.allows_all` is
/// ignored, because no command-line option sets it.
std::string policy_options(const checkers::CaveatPolicy& policy, bool strict);

}  // namespace assize::scenarios
