#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/format/language.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/secrets.h"
#include "sim/result.h"

namespace assize::scenarios::format {

/// Reads a scenario or a plan: the common part of read_scenario() and read_plan().
sim::Result<Scenario, std::vector<FileError>> read_file(Language language, std::string_view text,
                                                        std::string_view path,
                                                        std::span<const std::string> settings,
                                                        const BrokerFile& broker_file,
                                                        Secrets* secrets);

}  // namespace assize::scenarios::format
