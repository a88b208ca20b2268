#pragma once

// These functions read the behaviour of an application from the run folder of a session. If a file
// is damaged, they return what they could read.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/search/batch/systematic/steps.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns the longest timeout of a group's session or of a transaction that a request has stated.
std::optional<sim::Duration> stated_timeout(const std::filesystem::path& run);

/// Returns the steps of the copies and of the services, until Assize begins to stop them. If
/// `after_fault` is an index in Plan::faults, the steps before that fault are left out.
std::vector<StepSamples> steps_of_session(const std::filesystem::path& run,
                                          std::optional<std::int64_t> after_fault = std::nullopt);

/// Returns the process of each program that sent a request, with the process of the service that
/// received it. For a request to Kafka, the second name is empty.
std::set<std::pair<std::string, std::string>> connections_in(const std::filesystem::path& run);

/// Returns the processes of the services that got HTTP requests.
std::set<std::string> http_services_in(const std::filesystem::path& run);

}  // namespace assize::scenarios
