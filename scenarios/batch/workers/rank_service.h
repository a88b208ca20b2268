#pragma once

#include "scenarios/batch/workers/job_pool.h"
#include "scenarios/batch/workers/ranks.h"

namespace assize::scenarios {

/// Runs the seeds that a RankPool sends, as jobs of a pool with so many workers. Returns true when
/// rank 0 stops the hunt, and false if rank 0 is silent for a minute.
/// Requires: `local` polls every kRankPollMs.
bool serve_rank_zero(Ranks& ranks, JobPool& local, int workers);

}  // namespace assize::scenarios
