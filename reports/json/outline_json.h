#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "reports/trace/run_outline.h"

namespace assize::reports {

/// Returns the content of outline.json. The members mirror RunOutline, and are not a stable format.
std::string to_outline_json(const RunOutline& outline);

/// Parses the content of outline.json.
/// Fails: the text is invalid. The error gives the location and what was expected, but not the file
/// name.
tl::expected<RunOutline, std::string> read_outline_json(std::string_view text);

}  // namespace assize::reports
