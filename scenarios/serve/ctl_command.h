#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize ctl`.
struct CtlOptions {
    std::string verb;
    std::optional<std::string> value;
    std::vector<std::string> keys;  // The "KEY=VALUE" arguments that follow the value.
    std::optional<std::string> lasts;
    std::optional<std::string> when;
    std::optional<std::string> timeout;
    std::string url;
};

/// Sends one request to a running `assize serve`, and prints the response.
ExitCode run_ctl(const CtlOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
