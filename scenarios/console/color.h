#pragma once

#include <optional>
#include <string>

#include "reports/document/document.h"
#include "scenarios/console/common_options.h"

namespace assize::scenarios {

/// Returns an error if the value of `--color` is invalid.
std::optional<std::string> check_color(const CommonOptions& common);

/// Returns whether to colour standard output, according to `--color`. The default is colour on
/// terminals, unless NO_COLOR is set or TERM is dumb. Requires: check_color() returned no error.
reports::Color color_for(const CommonOptions& common);

}  // namespace assize::scenarios
