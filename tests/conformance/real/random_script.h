#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/result.h"
#include "tests/conformance/script.h"

namespace assize::conformance {

/// The end of all names of topics, groups and transactions in a drawn script. A play to a node that
/// other scripts have used replaces it.
inline constexpr std::string_view kOwnSuffix = ".own";

/// Draws a script of 10 to 30 requests, by the rules of requests.json (README.md). It plays them to
/// a simulated node meanwhile, whose answers give the live values of later requests, and tell
/// which requests must be left waiting. The steps have no answers. A seed gives the same script as
/// long as the rules and the model are the same.
/// Fails: if the rules give a request that cannot be sent, with the request and the reason.
sim::Result<Script, std::string> draw_script(const Json& rules, std::uint64_t seed);

/// Returns the node of all random scripts, and the steps that wait until its coordinators work.
/// Every play begins with them.
Script opening(const Json& rules);

}  // namespace assize::conformance
