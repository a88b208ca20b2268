#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/run/run.h"
#include "scenarios/run/runner/step_samples.h"
#include "sim/sentence.h"

namespace assize::scenarios {

/// One way in which a run failed.
///
/// Two failures are of the same kind if their signatures are equal. Equal signatures mean that the
/// same guarantee was violated in the same way. The events that explain the two violations are of
/// the same kinds, and come from the same kinds of processes. Times, numbers and names are ignored.
/// If the cause is known, only the guarantee and that cause are compared.
struct Failure {
    /// The name of the failed check, such as "durability.acked-survives", "limit.write_outage",
    /// "effect.skipped", "crash" or "internal-error".
    std::string property;
    /// Identifies the kind of failure. It consists of `property` and a hash of the events that
    /// explain the violation, such as "durability.acked-survives-7b3e01c2". If the violation has a
    /// known cause, the id of that cause replaces the hash.
    std::string signature;
    std::string summary = {};  // One sentence, taken from the verdict.
    std::string expected = {};
    std::string observed = {};
    std::string why_not_guaranteed =
        {};  // Why the guarantee was not promised. Empty if it was promised.
    /// The id of the violation's known cause, or "" if the cause is unknown.
    std::string caveat = {};
    std::optional<checkers::Responsibility> responsible = std::nullopt;  // Only with real clients.
    /// The effect that fails the run, such as "skipped", if there is one.
    std::string effect = {};
    bool operator==(const Failure&) const = default;
};

/// The values of Failure::property for failures that are not violations of a guarantee.
inline constexpr const char* kCrashProperty = "crash";
inline constexpr const char* kDeterminismProperty = "determinism";
inline constexpr const char* kInternalErrorProperty = "internal-error";

/// Returns the failure for a run in which the code under test crashed. `message` is the crash
/// message. Its first line becomes the summary, and the rest, such as a backtrace, becomes
/// `observed`.
///
/// Crashes with the same first line get the same signature. Numbers and any text after "; " are
/// ignored in this comparison.
Failure crash_failure(std::string_view message);
/// Like crash_failure(), but for a run in which an assertion of a checker failed.
Failure internal_failure(std::string_view message);

/// How the run of a variation compares with the run of its original plan.
struct Rerun {
    /// False if the run crashed, was stopped, or did not fit into the budget.
    bool has_verdict = false;
    /// False if the run is undecided or has an idle fault, and the original run is not like that.
    bool is_conclusive = false;
    bool shows_same_effect = false;          // See checkers::shows_same_effect().
    bool writes_to_same_partitions = false;  // See checkers::writes_to_same_partitions().
    checkers::EffectSizes effects = {};
    std::int64_t size = 0;  // See checkers::size_of_main_effect().
    std::int64_t events = 0;
    /// True if the run passes, once it no longer expects the violations that it does not have.
    bool passes = false;
    /// The result for each of the original's Verdict::expectations. A caveat that has not occurred
    /// counts as kHeld.
    std::vector<checkers::Status> statuses = {};
    std::vector<checkers::Advice> advice = {};  // The changes that this run proposes in turn.
    /// Set if the settings of the original allow its violation, and this run has it although its
    /// settings do not. It is PropertyVerdict::reason of this run.
    sim::Sentence other_reason = {};
};

struct ProgramRun;

/// The part of a run's result that a Runner returns. It is kept small, because it crosses from one
/// process to another.
struct Outcome {
    enum class Ending : std::uint8_t {
        kHeld,           // No failure. Any violation is accepted.
        kViolated,       // The run failed: see `failures`.
        kUndecided,      // The run shows no violation, but does not prove a guarantee either.
        kCrashed,        // The code under test crashed: see `failures`.
        kOverLimit,      // The run was stopped at a limit of time or events.
        kNoVerdict,      // The plan is invalid, or the cluster did not start (see `why`).
        kIdleFault,      // No failure, but a fault that the plan asks for had no effect.
        kNothingRan,     // No client had a record to send.
        kInternalError,  // An assertion of a checker failed: see `failures`.
    };
    Ending ending = Ending::kNoVerdict;
    sim::Sentence why = {};  // The reason if the run is inconclusive or incomplete.
    std::uint64_t trace_hash = 0;
    std::vector<Failure> failures = {};    // The most important failure comes first.
    std::vector<std::string> probes = {};  // The coverage probes and races that the run reached.
    RunStats stats = {};
    std::vector<std::string> caveats = {};  // The known causes of the run's violations, sorted.
    /// True if a known cause of violations occurred whose effects are not limited to one part of
    /// the cluster. That cause may explain any later violation.
    bool has_unscoped_caveat = false;
    checkers::RunImpact run_impact = {};  // The effect of the run on its users, in numbers.
    /// Advice on how to prevent the effects in `run_impact`.
    std::vector<checkers::Advice> advice = {};
    /// The indexes in Plan::faults of the faults that had no effect, although the plan requires
    /// them to have one (see RunError).
    std::vector<std::int64_t> idle_faults = {};
    /// The guarantees that the run could neither confirm nor refute, whether or not the settings
    /// promise them. Failure::signature is not set in these entries.
    std::vector<Failure> doubts = {};
    /// The guarantee or the limit that `why` is about, if any. A hunt groups its runs by this name.
    std::string undecided = {};
    std::vector<std::string> fired = {};  // The kind of each fault that had an effect.
    bool has_random_faults = false;
    std::vector<StepSamples> steps = {};  // See AttemptLimits::steps.
    std::string coverage = {};            // See RunResult::coverage.
    /// The indexes in Plan::faults of the faults that had an effect.
    std::vector<std::int64_t> effective_faults = {};
    std::vector<std::string> held = {};             // The guarantees that were exercised, and held.
    std::vector<std::string> violated = {};         // Those with a violation, accepted or not.
    std::vector<std::string> unusual_errors = {};   // The keys of RealTarget::unusual_errors.
    std::optional<Rerun> rerun = std::nullopt;      // Only for the runs of Reruns.
    std::shared_ptr<ProgramRun> program = nullptr;  // Only for the runs of a ProgramRunner.

    /// Returns true if the run reached its end and was checked.
    bool has_verdict() const {
        return ending != Ending::kCrashed && ending != Ending::kOverLimit &&
               ending != Ending::kNoVerdict && ending != Ending::kInternalError;
    }
};

std::string_view to_string(Outcome::Ending ending);
/// Returns the exit code that `assize run` gives for a run with this ending.
ExitCode exit_code_of(Outcome::Ending ending);

}  // namespace assize::scenarios
