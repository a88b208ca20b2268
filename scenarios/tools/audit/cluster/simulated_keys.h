#pragma once

#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/tools/audit/deployment.h"

namespace assize::scenarios::audit {

/// Removes the keys that the simulation does not have, or that cannot change the answer, from all
/// nodes, topics and clients, and makes the other values canonical. `ignored` is replaced by one
/// note for each reason. Returns an error for each node, topic or client with an invalid value.
std::vector<FileError> keep_simulated_keys(Deployment& deployment);

}  // namespace assize::scenarios::audit
