#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reports/story/story.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/batch/shard.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A hunt, or one shard of it, whose runs are in a result.
struct HuntPart {
    std::string command;  // The whole hunt, without its limits: "assize hunt --seed 0x2a".
    Shard shard = {};
    std::int64_t runs = 0;
    bool has_ended = false;  // False while it runs, and if it was killed.

    bool has_seeds_of(const HuntPart& other) const {
        return command == other.command && shard == other.shard;
    }
};

/// Returns the shards that are missing or have not ended, in words. Empty if there are none.
std::string gaps_in(const std::vector<HuntPart>& parts);

/// Returns the commands that run all seeds of the parts again: one for each hunt.
std::vector<std::string> commands_of(const std::vector<HuntPart>& parts);

/// All runs of a hunt that failed with one signature.
struct FailureKind {
    Failure failure;                        // Of the first run, or of the shrunk plan.
    std::int64_t runs = 0;                  // The runs with fresh seeds that failed in this way.
    std::vector<std::uint64_t> seeds = {};  // Of the first of them, at most kSeedsOfKind, sorted.
    std::vector<std::string> also = {};     // Other properties that broke in the first run.
    std::uint64_t trace_hash = 0;           // Of the first run.
    std::string reproduce = {};             // The command that repeats the failure.
    std::string plan_file = {};             // Empty if it could not be written.
    std::string scenario = {};              // The file of the user, if there is one.
    bool was_known = false;                 // The corpus had it before the hunt.
    std::size_t faults = 0;                 // Of the plan.
    std::size_t faults_found = 0;           // Of the plan before it was shrunk.
    std::int64_t shrink_runs = 0;           // 0: it was not shrunk.
    std::string open_plan = {};             // The plan of the library with the same signature.
    std::int64_t first_run = 0;             // The number of fresh runs when it was found.
    std::vector<std::string> fault_lines = {};  // Of a plan that was shrunk, or is of the corpus.
    // Only in a hunt of an application.
    std::string run_folder = {};    // Of a session of the plan that failed.
    std::string replay = {};        // The command that repeats that session exactly.
    std::int64_t tries = 0;         // Sessions of the shrunk plan ...
    std::int64_t failed_tries = 0;  // ... and those among them with this failure.
    // Set at the end of a hunt, and not part of hunt.json.
    /// The explanation of a run of the plan. The pointers of its headline are null.
    std::optional<reports::Story> story = std::nullopt;
    std::string story_folder = {};  // The folder of that run.
};
inline constexpr std::size_t kSeedsOfKind = 10;

/// Runs without a violation that do not prove the guarantees either, for one reason.
struct OpenRuns {
    std::int64_t runs = 0;
    std::uint64_t seed = 0;  // Of the first one.
    std::string why = {};    // The same.
};

/// The run with the lowest seed among those that have some effect.
struct ExampleRun {
    std::uint64_t seed = 0;
    std::string reproduce = {};  // The command that repeats the run, with its faults.
};
inline constexpr const char* kLossExample = "loss";
inline constexpr const char* kCaveatExample = "caveat: ";

/// Runs that had faults of one kind only.
struct SingleFault {
    std::int64_t runs = 0;
    std::int64_t runs_with_loss = 0;
    /// By advice, "acks=all instead of 1": the number of runs with a loss that had it.
    std::map<std::string, std::int64_t> advice = {};

    void add(const SingleFault& more);
};

/// The part of a result that only a hunt of an application has. Its runs are sessions.
struct SessionCounts {
    std::map<std::string, std::int64_t> fired = {};  // Faults that hit something, by kind.
    std::set<std::string> unchecked = {};            // Sentences.
    std::set<std::string> notes = {};
};

/// The result of a hunt, or of its part so far.
struct HuntResult {
    std::uint64_t seed = 0;     // Of the first run.
    std::int64_t runs = 0;      // With fresh seeds.
    std::int64_t replayed = 0;  // Plans of the corpus.
    std::int64_t repeated = 0;  // Runs to compare traces, or sessions to shrink.
    std::map<std::string, std::int64_t> endings = {};  // Number of runs: "held", "violated" ...
    std::map<std::string, std::int64_t> corpus = {};   // Number of its plans: "still fails" ...
    std::map<std::string, std::int64_t> probes = {};   // Number of runs that reached each.
    std::map<std::string, OpenRuns> open = {};         // By ending and property.
    std::map<std::string, std::int64_t> caveats = {};  // Number of runs in which each was a cause.
    std::map<std::string, std::uint64_t> caveat_seeds = {};  // The lowest seed of those runs.
    std::int64_t runs_with_unscoped_caveat = 0;
    std::int64_t runs_with_loss =
        0;  // Of acknowledged records, whether or not that broke a promise.
    std::vector<std::uint64_t> loss_seeds = {};  // The lowest of them, at most kLossSeeds, sorted.
    std::map<std::string, SingleFault> single_faults = {};  // By kind: see try_single_faults().
    std::vector<FailureKind> kinds = {};  // In the order in which they were found.
    std::uint64_t trace_hash = 0;         // Of all fresh runs, whatever their order.
    std::int64_t events = 0;
    sim::Duration virtual_time = sim::Duration::zero();
    std::int64_t wall_ns = 0;
    std::int64_t last_new_run = 0;         // The run that first reached a probe or failed anew.
    std::vector<std::string> errors = {};  // Files that could not be written.
    bool interrupted = false;
    std::vector<HuntPart> parts = {};  // One, unless results were merged.
    std::optional<SessionCounts> sessions = std::nullopt;
    /// By scenario, which is empty for the swarm: the lowest exit code of one of its runs.
    std::map<std::string, std::int64_t> best_exit_codes = {};
    /// The keys are kLossExample, kCaveatExample followed by an id, and the keys of `open`.
    std::map<std::string, ExampleRun> examples = {};
};

/// Returns the kind with the signature of the failure; null if there is none.
FailureKind* find_kind(std::vector<FailureKind>& kinds, const Failure& failure);

/// Notes the exit code of a run of a scenario.
void add_exit_code(HuntResult& into, const std::string& scenario, std::int64_t code);

/// Counts runs in which a caveat caused a violation. `seed` is the lowest of them.
void add_caveat_runs(HuntResult& into, const std::string& id, std::int64_t runs,
                     std::uint64_t seed);

inline constexpr std::size_t kLossSeeds = 32;
/// Counts runs that lost acknowledged records. `seeds` are the lowest of them.
void add_loss_runs(HuntResult& into, std::int64_t runs, const std::vector<std::uint64_t>& seeds);

/// The property of a failure that is no broken promise.
inline constexpr const char* kCrashProperty = "crash";
inline constexpr const char* kDeterminismProperty = "determinism";
inline constexpr const char* kInternalErrorProperty = "internal-error";

/// Returns true if a run with this failure ends the process in which it runs.
inline bool ends_process(const Failure& failure) {
    return failure.property == kCrashProperty || failure.property == kInternalErrorProperty;
}

/// Adds the result of another part of a hunt. Of a kind that both have, the plan with fewer faults
/// stays.
void merge(HuntResult& into, const HuntResult& part);

}  // namespace assize::scenarios
