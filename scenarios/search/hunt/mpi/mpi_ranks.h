#pragma once

#include <memory>

#include "scenarios/search/batch/workers/ranks.h"

namespace assize::scenarios {

/// Connects to the other processes that `mpirun` started. Returns null if this process was not
/// started by `mpirun`, or if the program was built without MPI.
/// Requires: this function is called at most once.
std::unique_ptr<Ranks> join_mpi_ranks();

}  // namespace assize::scenarios
