#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "reports/trace/run_outline.h"

namespace assize::reports {

/// Returns the content of outline.json. Its members are those of RunOutline, and no contract.
std::string to_outline_json(const RunOutline& outline);

/// Reads it. Fails: with the place and what was expected there, without the name of the file.
tl::expected<RunOutline, std::string> read_outline_json(std::string_view text);

}  // namespace assize::reports
