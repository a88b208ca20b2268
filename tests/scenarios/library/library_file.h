#pragma once

#include <span>
#include <string>

#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// Reads NAME.toml from scenarios/library/, with the settings of `--set`. Throws
/// std::invalid_argument if the file has errors.
/// The scenarios of throughput get a 500th of their rates: `./assize bench` runs them at full size.
Scenario read_library_file(const std::string& name, std::span<const std::string> settings = {});
/// The same for another folder.
Scenario read_scenario_in(const std::string& folder, const std::string& name,
                          std::span<const std::string> settings = {});

}  // namespace assize::scenarios
