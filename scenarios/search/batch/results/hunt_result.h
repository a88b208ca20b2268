#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reports/story/story.h"
#include "scenarios/run/runner/outcome.h"
#include "scenarios/search/batch/cold_runs.h"
#include "scenarios/search/batch/results/case_results.h"
#include "scenarios/search/batch/shard.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A hunt, or one shard of a hunt, that contributed runs to a HuntResult.
struct HuntPart {
    /// The command line of the whole hunt, such as "assize hunt --seed 0x2a". It omits options such
    /// as --runs and --shard, which limit the seeds that are run.
    std::string command;
    Shard shard = {};
    std::int64_t runs = 0;
    bool has_ended = false;  // False if this part is still running or was killed.

    bool has_seeds_of(const HuntPart& other) const {
        return command == other.command && shard == other.shard;
    }
};

/// Describes the shards that are missing or have not finished. Returns an empty string if all
/// shards have finished.
std::string gaps_in(const std::vector<HuntPart>& parts);

/// Adds options, each of which follows a space, to the command of a hunt. They go before the
/// command of an application.
std::string with_hunt_options(std::string command, const std::string& options);

/// Returns one command for each hunt. Together, the commands repeat all seeds of the parts.
std::vector<std::string> commands_of(const std::vector<HuntPart>& parts);

/// All runs of a hunt that failed with one signature.
struct FailureKind {
    Failure failure;        // The failure of the first run, or of the shrunk plan.
    std::int64_t runs = 0;  // The runs with fresh seeds that failed in this way.
    /// The seeds of the first such runs, sorted. At most kSeedsOfKind are kept.
    std::vector<std::uint64_t> seeds = {};
    std::vector<std::string> also = {};  // Other guarantees that the first run violated.
    std::uint64_t trace_hash = 0;        // The trace hash of the first run that had this failure.
    std::string reproduce = {};          // The command that repeats the failure.
    /// The path of the saved plan, or "" if the file could not be written.
    std::string plan_file = {};
    std::string scenario = {};  // The user's scenario file, if there is one.
    /// True if the corpus (the folder of saved failing plans) had this failure before the hunt.
    bool was_known = false;
    std::size_t faults = 0;        // The number of faults in the plan.
    std::size_t faults_found = 0;  // The number of faults before the plan was shrunk.
    /// The number of runs that shrinking took. 0 if the plan was not shrunk.
    std::int64_t shrink_runs = 0;
    /// The scenario library's plan with the same signature, if the failure is known but
    /// unexplained.
    std::string open_plan = {};
    /// How many new seeds the hunt had run when it first found this failure.
    std::int64_t first_run = 0;
    /// Descriptions of the plan's faults. Set only if the plan was shrunk, or if it comes from the
    /// corpus of saved failing plans.
    std::vector<std::string> fault_lines = {};
    /// The model's result for the plan. Set only for a violation on real processes.
    std::string hint = {};
    /// Set if the failure was found on warm JVMs, and Kafka's guarantees do not allow it. The runs
    /// use the plan before it was shrunk, which depends less on timing.
    std::optional<ColdRuns> cold_runs = std::nullopt;
    std::string cold_plan_file = {};  // The plan of the cold run that has the failure too.
    bool replaces_plan = false;       // True if `plan_file` had an earlier example of the failure.
    // The following four members are used only when the hunt tests a real application.
    std::string run_folder = {};    // The folder of one application run in which the plan failed.
    std::string replay = {};        // The command that exactly repeats the run in `run_folder`.
    std::int64_t tries = 0;         // How often the application was run with the shrunk plan.
    std::int64_t failed_tries = 0;  // How many runs with the shrunk plan had this failure.
    // The following members are set at the end of a hunt, and are not stored in hunt.json.
    /// The explanation of one run of the plan. The pointers in its headline are null.
    std::optional<reports::Story> story = std::nullopt;
    std::string story_folder = {};  // The folder of the run that `story` explains.
};
inline constexpr std::size_t kSeedsOfKind = 10;

/// The runs that were inconclusive for the same reason. They had no violation, but did not confirm
/// the guarantees either.
struct OpenRuns {
    std::int64_t runs = 0;
    std::uint64_t seed = 0;  // The seed of the first such run.
    std::string why = {};    // The explanation from the first such run.
};

/// An example of the runs that had a certain effect. The run with the lowest seed is chosen.
struct ExampleRun {
    std::uint64_t seed = 0;
    std::string reproduce = {};  // The command that repeats the run, with its faults.
};
inline constexpr const char* kLossExample = "loss";
inline constexpr const char* kCaveatExample = "caveat: ";
inline constexpr const char* kEffectExample = "effect: ";
inline constexpr const char* kErrorExample = "error: ";

/// Runs that had faults of one kind only.
struct SingleFault {
    std::int64_t runs = 0;
    std::int64_t runs_with_loss = 0;
    /// Counts how often each piece of advice was given for a run that lost records. The key is the
    /// advice, such as "acks=all instead of 1".
    std::map<std::string, std::int64_t> advice = {};

    void add(const SingleFault& more);
};

/// Additional results of a hunt that tests a real application. One run of the application against
/// the simulated cluster is called a session.
struct SessionCounts {
    std::set<std::string> unchecked = {};  // Sentences that say what was not checked.
    std::set<std::string> notes = {};
    std::map<std::string, std::int64_t> cpu_ns = {};  // Of the sessions of the search, by program.
    bool is_app_unchecked = false;                    // See Verdict::is_app_unchecked.
    std::string gap = {};  // Says which program no fault has tested, if the hunt needs that.
};

/// The result of a hunt, which may still be in progress.
struct HuntResult {
    std::uint64_t seed = 0;     // The seed of the first run.
    std::int64_t runs = 0;      // The number of runs with new seeds, not counting saved plans.
    std::int64_t replayed = 0;  // The number of saved failing plans (the corpus) that were run.
    /// The number of runs that were repeated to check that they give the same trace. In a hunt that
    /// tests a real application, this is instead the number of extra runs that shrinking took.
    std::int64_t repeated = 0;
    /// The number of runs with each ending, such as "held" or "violated".
    std::map<std::string, std::int64_t> endings = {};
    /// Counts the saved failing plans (the corpus) by their result, such as "still fails".
    std::map<std::string, std::int64_t> corpus = {};
    /// The path of one plan for each result in `corpus`.
    std::map<std::string, std::string> corpus_examples = {};
    std::map<std::string, std::int64_t> probes = {};  // The number of runs that reached each probe.
    std::string coverage = {};  // The union of Outcome::coverage. It is not in hunt.json.
    /// The inconclusive runs, grouped by how they ended and by the guarantee concerned.
    std::map<std::string, OpenRuns> open = {};
    /// The number of runs in which each caveat caused a violation.
    std::map<std::string, std::int64_t> caveats = {};
    /// For each known cause (caveat), the lowest seed of a run in which it led to a violation.
    std::map<std::string, std::uint64_t> caveat_seeds = {};
    std::int64_t runs_with_unscoped_caveat = 0;
    /// The number of runs that lost acknowledged records, even if the settings allowed the loss.
    std::int64_t runs_with_loss = 0;
    /// The lowest seeds of the runs with a loss, sorted. At most kLossSeeds are kept.
    std::vector<std::uint64_t> loss_seeds = {};
    /// The results for each kind of fault (see try_single_faults()).
    std::map<std::string, SingleFault> single_faults = {};
    std::vector<FailureKind> kinds = {};  // In the order in which they were found.
    /// The combined hash of all runs with fresh seeds. It does not depend on their order.
    std::uint64_t trace_hash = 0;
    std::int64_t events = 0;
    sim::Duration virtual_time = sim::Duration::zero();
    std::int64_t wall_ns = 0;
    /// The number of the last run that reached a new probe or found a new kind of failure.
    std::int64_t last_new_run = 0;
    std::vector<std::string> errors = {};  // Errors about files that the hunt could not write.
    bool interrupted = false;
    /// The hunts or shards that produced this result. There is one, unless results were merged.
    std::vector<HuntPart> parts = {};
    std::optional<SessionCounts> sessions = std::nullopt;
    std::optional<CaseResults> systematic = std::nullopt;
    /// The number of faults that had an effect, by kind.
    std::map<std::string, std::int64_t> fired = {};
    bool has_random_faults = false;  // True if the plan of any run had a random fault.
    /// The lowest exit code among the runs of each scenario, by scenario name. Runs of randomly
    /// generated scenarios (the swarm) are listed under the name "".
    std::map<std::string, std::int64_t> best_exit_codes = {};
    /// One example run for data loss, for each known cause of violations, and for each kind of
    /// inconclusive run. The keys are, respectively, kLossExample, kCaveatExample followed by the
    /// id of the cause, and the keys of `open`. The keys of `effects` follow kEffectExample, and
    /// the keys of `unusual_errors` follow kErrorExample.
    std::map<std::string, ExampleRun> examples = {};
    /// For each guarantee that was exercised, the number of runs that violated it.
    std::map<std::string, std::int64_t> violations = {};
    /// For each scenario that the user has named, the number of faults that had an effect. It is
    /// empty if the user has asked for no new run.
    std::map<std::string, std::int64_t> fired_in_scenarios = {};
    /// For each unsafe effect other than a loss, the number of runs that had it.
    std::map<std::string, std::int64_t> effects = {};
    std::int64_t skipped_records = 0;  // The total of all runs.
    /// The number of runs with each of Outcome::unusual_errors.
    std::map<std::string, std::int64_t> unusual_errors = {};
};

/// Returns why the runs of a hunt have not tested what it describes, or an empty string. A single
/// shard need not run every scenario, unless it `is_merged` and so stands for the whole hunt.
std::string why_untested(const HuntResult& result, bool is_merged);

/// Returns the number of runs that had no failure, but could not be fully checked.
std::int64_t undecided_runs(const HuntResult& result);

/// Returns the kind that has the failure's signature, or null if there is no such kind.
FailureKind* find_kind(std::vector<FailureKind>& kinds, const Failure& failure);

/// Records the exit code of a run of a scenario.
void add_exit_code(HuntResult& into, const std::string& scenario, std::int64_t code);

/// Adds `runs` to the number of runs in which the known cause `id` led to a violation. `seed` is
/// the lowest seed of the added runs.
void add_caveat_runs(HuntResult& into, const std::string& id, std::int64_t runs,
                     std::uint64_t seed);

inline constexpr std::size_t kLossSeeds = 32;
/// Counts runs that lost acknowledged records. `seeds` are the lowest seeds of these runs.
void add_loss_runs(HuntResult& into, std::int64_t runs, const std::vector<std::uint64_t>& seeds);

/// Returns true if a run with this failure ends the process in which it runs.
inline bool ends_process(const Failure& failure) {
    return failure.property == kCrashProperty || failure.property == kInternalErrorProperty;
}

/// Adds the result of another part of a hunt. If both results contain the same kind of failure, the
/// plan with fewer faults is kept.
void merge(HuntResult& into, const HuntResult& part);

}  // namespace assize::scenarios
