#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/serve/connect/connect_cluster.h"

namespace assize::scenarios::serve {

/// Returns the archive of the classes that a worker loads, which makes its start cheaper. Unless
/// the cache has that archive, a session in virtual time without faults writes it first. Returns an
/// empty path if that session fails, because the caller's session will report the same failure.
std::filesystem::path archive_of_classes(const ConnectCluster& connect, const Plan& plan,
                                         const std::vector<std::string>& command,
                                         const real::Progress& progress);

}  // namespace assize::scenarios::serve
