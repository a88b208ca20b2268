#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/time.h"

namespace assize::scenarios {

/// Parses a time of a run: "2943.190" (milliseconds, as in reports), "2.9s", "300us". Does not
/// change `moment` if `text` is empty. Returns an error with the name of the option if `text` is
/// invalid.
std::optional<std::string> parse_time_option(std::string_view option, const std::string& text,
                                             std::optional<sim::Instant>& moment);

}  // namespace assize::scenarios
