#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/format/value.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/plan/secrets.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Reads a scenario file (see docs/guides/scenarios.md). `path` is used in error messages, and
/// determines the scenario's name. A scenario that is read without errors has a valid cluster
/// (model::check) and can be run.
///
/// Each entry of `settings` has the form "key=value". The key is a path such as cluster.brokers or
/// topic.0.config.min.insync.replicas. The settings in `broker_file` override [cluster.config], and
/// `settings` override both.
///
/// Passwords are replaced by stand-ins. If `secrets` is not null, it receives the real passwords.
/// Fails: The file is invalid. The result lists all errors in file order.
sim::Result<Scenario, std::vector<FileError>> read_scenario(
    std::string_view text, std::string_view path, std::span<const std::string> settings = {},
    const BrokerFile& broker_file = {}, Secrets* secrets = nullptr);

/// Checks the values in HuntScenario::vary. Each value is first tried alone. If the scenario is
/// then invalid, the value is tried together with each value of the other varied keys. Returns an
/// error for each value that fails all of these attempts.
/// Requires: `hunt` was read from the same text, path, settings and broker file.
std::vector<FileError> check_varied_values(const HuntScenario& hunt, std::string_view text,
                                           std::string_view path,
                                           const std::vector<std::string>& settings,
                                           const BrokerFile& broker_file = {});

namespace format {

/// Reads a scenario or a plan. Both read_scenario() and read_plan() use this function.
sim::Result<Scenario, std::vector<FileError>> read_file(Language language, std::string_view text,
                                                        std::string_view path,
                                                        std::span<const std::string> settings,
                                                        const BrokerFile& broker_file,
                                                        Secrets* secrets);

}  // namespace format

}  // namespace assize::scenarios
