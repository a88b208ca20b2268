#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// Returns an error for each value of HuntScenario::vary that a scenario accepts neither alone nor
/// together with another one. Requires: `hunt` was read from the other arguments.
std::vector<FileError> check_varied_values(const HuntScenario& hunt, std::string_view text,
                                           std::string_view path,
                                           const std::vector<std::string>& settings,
                                           const BrokerFile& broker_file = {});

}  // namespace assize::scenarios
