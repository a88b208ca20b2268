#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/format/value.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/secrets.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Reads a scenario file: see docs/scenarios.md. `path` is used in messages, and gives the scenario
/// its name. `settings` are "key=value", where the key is a path such as cluster.brokers or
/// topic.0.config.min.insync.replicas. The keys of `broker_file` override those of
/// [cluster.config], and `settings` override both. Passwords become stand-ins; `secrets`, unless it
/// is null, gets the real ones.
/// Fails: with all errors, in the order of the file. A scenario without errors has a valid cluster
/// (model::check) and can be run.
sim::Result<Scenario, std::vector<FileError>> read_scenario(
    std::string_view text, std::string_view path, std::span<const std::string> settings = {},
    const BrokerFile& broker_file = {}, Secrets* secrets = nullptr);

/// Returns an error for each value of HuntScenario::vary that a scenario accepts neither alone nor
/// together with another one. Requires: `hunt` was read from the other arguments.
std::vector<FileError> check_varied_values(const HuntScenario& hunt, std::string_view text,
                                           std::string_view path,
                                           const std::vector<std::string>& settings,
                                           const BrokerFile& broker_file = {});

namespace format {

/// Reads a scenario or a plan: the common part of read_scenario() and read_plan().
sim::Result<Scenario, std::vector<FileError>> read_file(Language language, std::string_view text,
                                                        std::string_view path,
                                                        std::span<const std::string> settings,
                                                        const BrokerFile& broker_file,
                                                        Secrets* secrets);

}  // namespace format

}  // namespace assize::scenarios
