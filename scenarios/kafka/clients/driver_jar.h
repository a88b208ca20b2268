#pragma once

#include <filesystem>
#include <string>

#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios::real {

/// Returns the sandbox of a JVM that runs Driver.java in `folder`. The caller must add the JVM's
/// hosts file, the class Driver and its arguments to the command. The first call for a release
/// compiles the driver and archives its classes, which takes a few seconds.
/// Fails: Java has no compiler, the driver does not suit the release, or a write fails.
/// Requires: No simulation exists in this thread.
sim::Result<supervisor::Sandbox, std::string> prepare_driver(Distribution clients,
                                                             const std::filesystem::path& folder);

}  // namespace assize::scenarios::real
