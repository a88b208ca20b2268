#pragma once

// This file implements the option --on. The small program assize_run does not link run_on_kafka.cpp
// (see docs/adr/0020).

#include <string>

#include "scenarios/real/nodes/distribution.h"
#include "scenarios/tools/run/run_command.h"

namespace assize::scenarios {

/// Finds Java and the Kafka distribution that `on` names. Prints a message before it downloads
/// anything.
/// Fails: the code is kUsage if `on` is invalid, and kInternal if Java, Maven or the jars are
/// missing.
sim::Result<real::Distribution, LoadError> find_kafka(const std::string& on, const Plan& plan,
                                                      const CommonOptions& common);

/// Implements the option --on of `assize run`. See PrepareRealRun.
sim::Result<RealRun, LoadError> prepare_real_run(const std::string& on, const Plan& plan,
                                                 const std::string& path,
                                                 const CommonOptions& common);

}  // namespace assize::scenarios
