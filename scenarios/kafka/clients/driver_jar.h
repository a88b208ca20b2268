#pragma once

#include <filesystem>
#include <string>

#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios::real {

/// Returns the sandbox of a JVM that runs Driver.java in `folder`, for with_main_class(). The JVM
/// starts cold. The first call for a release compiles the driver and archives its classes, which
/// takes a few seconds.
/// Fails: Java has no compiler, the driver does not suit the release, or a write fails.
/// Requires: No simulation exists in this thread.
sim::Result<supervisor::Sandbox, std::string> prepare_driver(const Distribution& clients,
                                                             const std::filesystem::path& folder);

/// Returns the Java sources of the driver, by their file names.
std::map<std::string, std::string_view> sources_of_driver(const Distribution& clients);

}  // namespace assize::scenarios::real
