#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/batch/shard.h"
#include "scenarios/batch/shrink/shrink.h"
#include "scenarios/batch/workers/ranks.h"
#include "scenarios/plan/plan.h"
#include "scenarios/tools/hunt/corpus.h"

namespace assize::scenarios {

/// The source of the plans of a hunt. Both functions are pure.
struct PlanSource {
    std::function<Plan(std::uint64_t seed)> plan;
    std::function<std::string(std::uint64_t seed)> reproduce;  // The command that repeats the run.
    /// The scenario file of the seed; empty if there is none.
    std::function<std::string(std::uint64_t seed)> file;
};

/// The end of a hunt: whatever comes first. None: no limit.
struct HuntLimits {
    std::optional<std::int64_t> runs = std::nullopt;
    /// The real time, with shrinking. A quarter of it is reserved for that.
    std::optional<std::int64_t> budget_seconds = std::nullopt;
    std::optional<std::int64_t> kinds = std::nullopt;  // New kinds of failures.
};

struct HuntOptions {
    PlanSource source;
    std::string command = {};  // See HuntPart.
    std::uint64_t seed = 1;    // Of the first run. The next run has the next seed.
    Shard shard = {};
    HuntLimits limits = {};
    int workers = 1;
    Ranks* ranks = nullptr;  // Other processes that run seeds, too: see assist_hunt().
    AttemptLimits of_run = {};
    int wall_seconds_of_run = 60;
    std::vector<CorpusEntry> corpus = {};  // Run first, by the shard with index 0.
    /// Failures that are known, but not understood: the names of their plans, by signature.
    std::map<std::string, std::string> open_plans = {};
    std::string keep_in = {};  // The corpus folder for new failures.
    std::string git = {};      // Noted in their files.
    std::function<Shrunk(const Plan&, const Failure&, const ShrinkOptions&)> shrink = {};
    std::function<bool()> interrupted = {};
    /// Called after each run, and about ten times a second.
    std::function<void(const HuntResult& so_far)> on_progress = {};
    /// Called when a failure of a new kind was kept, and when it was shrunk.
    std::function<void(const HuntResult& so_far)> on_new_kind = {};
};

/// Runs the plans of the corpus, then fresh seeds, and collects the failures by signature. Keeps
/// the plan of each new kind before it is shrunk, and the shrunk one after it.
///
/// Each run that failed, and each 64th of the others, is run again. If the trace differs, that is a
/// failure of the property "determinism".
HuntResult hunt(const HuntOptions& options);

/// Runs seeds for the hunt() of rank 0. Returns false if that rank was lost.
/// Requires: `options` has ranks, and the same source of plans as rank 0.
bool assist_hunt(const HuntOptions& options);

}  // namespace assize::scenarios
