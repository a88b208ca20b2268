#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/shard.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/search/batch/workers/ranks.h"
#include "scenarios/search/hunt/corpus.h"

namespace assize::scenarios {

/// Provides the plan for each seed of a hunt. The result of each function depends only on the seed.
struct PlanSource {
    std::function<Plan(std::uint64_t seed)> plan;
    /// Returns the command that repeats the run of a seed.
    std::function<std::string(std::uint64_t seed)> reproduce;
    /// Returns the path of the scenario file from which a seed's plan is made. Returns an empty
    /// string if the plan does not come from a file.
    std::function<std::string(std::uint64_t seed)> file;
    /// For a systematic hunt in a scenario, the result of endless_producers() for the first seed.
    std::vector<ProducerPlan> endless_producers = {};
};

/// The options of a systematic hunt. Its case number N takes the place of the Nth seed.
struct SystematicOptions {
    /// The state of the cases before the first run. An application's cases are added later.
    CaseResults cases;
    std::uint64_t skipped = 0;  // The number of cases before --from-case.
    bool goes_on = false;       // True if runs with random faults follow the last case.
    bool is_one_case = false;   // True for --case, which needs only the case after `skipped`.
};

/// A hunt ends as soon as it reaches any of these limits. An empty value means no limit.
struct HuntLimits {
    std::optional<std::int64_t> runs = std::nullopt;
    /// The limit on real time, including shrinking. If there are failures, a quarter of this time
    /// is reserved for shrinking.
    std::optional<std::int64_t> budget_seconds = std::nullopt;
    /// The limit on the number of new kinds of failure.
    std::optional<std::int64_t> kinds = std::nullopt;
};

struct HuntOptions {
    PlanSource source;
    /// The command line of the whole hunt, without its limits, such as "assize hunt --seed 0x2a".
    std::string command = {};
    std::string corpus_option = {};  // The option --corpus, which `command` leaves out.
    std::uint64_t seed = 1;          // The seed of the first run. Later runs use consecutive seeds.
    Shard shard = {};
    HuntLimits limits = {};
    int workers = 1;
    Ranks* ranks = nullptr;  // Other processes that also run seeds. See assist_hunt().
    AttemptLimits of_run = {};
    int wall_seconds_of_run = 60;
    /// The saved plans of earlier failures. The first shard runs these plans before any new seeds.
    std::vector<CorpusEntry> corpus = {};
    /// Failures that were seen before, but whose cause is still unknown. Maps the signature of each
    /// failure to the name of its plan in the scenario library.
    std::map<std::string, std::string> open_plans = {};
    std::string keep_in = {};  // The corpus folder for new failures.
    std::string git = {};      // The git revision that is recorded in new corpus files.
    std::function<Shrunk(const Plan&, const Failure&, const ShrinkOptions&)> shrink = {};
    std::function<bool()> interrupted = {};
    /// Called after each run, and about ten times a second.
    std::function<void(const HuntResult& so_far)> on_progress = {};
    /// Called after a new kind of failure has been saved, and again after it has been shrunk.
    std::function<void(const HuntResult& so_far)> on_new_kind = {};
    /// True if the runs have real processes. Fewer runs are then repeated, and shrinking may take
    /// longer.
    bool has_real_processes = false;
    std::function<std::string(const Plan&, const Failure&)> hint = {};  // See FailureKind::hint.
    /// For --coverage, writes the report on HuntResult::coverage, and returns a line for the user.
    std::function<sim::Result<std::string, std::string>(const std::string&)> write_coverage = {};
    std::optional<SystematicOptions> systematic = std::nullopt;
    std::vector<std::string> scenarios = {};  // The values of `source.file` that need a run.
};

/// Assigns job numbers to the runs of a hunt. The corpus plans come first, followed by new seeds.
class HuntJobs {
public:
    /// Requires: `options` outlives this object.
    explicit HuntJobs(const HuntOptions& options)
        : options_(options),
          replays_(options.shard.index == 0 ? options.corpus.size() : 0),
          skipped_(options.systematic ? options.systematic->skipped : 0) {}

    std::uint64_t first_new_job() const { return replays_; }
    bool is_replay(std::uint64_t job) const { return job < replays_; }
    const CorpusEntry& corpus_entry(std::uint64_t job) const { return options_.corpus.at(job); }
    /// Requires: `job` does not replay a corpus plan.
    std::uint64_t run(std::uint64_t job) const { return job - replays_; }
    std::uint64_t seed(std::uint64_t job) const { return seed_of_run(run(job)); }
    std::uint64_t seed_of_run(std::uint64_t number) const {
        const auto [index, count] = options_.shard;
        const std::uint64_t first = skipped_ + (index + count - skipped_ % count) % count;
        return options_.seed + first + number * count;
    }
    /// Returns the index of the job's case in a systematic hunt.
    std::uint64_t case_of(std::uint64_t job) const { return seed(job) - options_.seed; }
    Plan plan(std::uint64_t job) const;

    /// Returns true if --runs allows the job. That limit applies to all shards together, so the
    /// earlier runs of the other shards count.
    bool is_within_runs(std::uint64_t job) const {
        const auto& runs = options_.limits.runs;
        return is_replay(job) || !runs || std::cmp_less(case_of(job) - skipped_, *runs);
    }

private:
    const HuntOptions& options_;
    const std::uint64_t replays_;
    const std::uint64_t skipped_;
};

/// Runs the plans of the corpus and then new seeds, and groups the failures by signature. The plan
/// of each new kind of failure is saved immediately, and is replaced after shrinking.
///
/// Every failed run and every 64th passing run is repeated. If the second trace differs from the
/// first, the hunt reports a "determinism" failure.
HuntResult hunt(const HuntOptions& options);

/// Helps a hunt that runs under MPI. This process runs seeds for the main process (MPI rank 0),
/// which calls hunt(). Returns false if rank 0 stopped responding.
/// Requires: `options.ranks` is set, and the source of plans is the same as in rank 0.
bool assist_hunt(const HuntOptions& options);

}  // namespace assize::scenarios
