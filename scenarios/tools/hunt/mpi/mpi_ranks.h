#pragma once

#include <memory>

#include "scenarios/batch/workers/ranks.h"

namespace assize::scenarios {

/// Connects to the other processes of `mpirun`. Returns null if this process was started without
/// it, or if the program was built without MPI. Requires: called at most once.
std::unique_ptr<Ranks> join_mpi_ranks();

}  // namespace assize::scenarios
