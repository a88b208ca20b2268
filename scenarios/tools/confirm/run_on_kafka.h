#pragma once

// The option --on. The program of the first verdict links nothing of run_on_kafka.cpp
// (docs/adr/0020).

#include <string>

#include "scenarios/real/nodes/distribution.h"
#include "scenarios/tools/run/run_command.h"

namespace assize::scenarios {

/// Finds Java and the Kafka that `on` names, and says so before a download.
/// Fails: kUsage if `on` is invalid; kInternal if Java, Maven or the jars are missing.
sim::Result<real::Distribution, LoadError> find_kafka(const std::string& on, const Plan& plan,
                                                      const CommonOptions& common);

/// Implements the option --on of `assize run`: see PrepareRealRun.
sim::Result<RealRun, LoadError> prepare_real_run(const std::string& on, const Plan& plan,
                                                 const std::string& path,
                                                 const CommonOptions& common);

}  // namespace assize::scenarios
