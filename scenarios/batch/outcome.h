#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/run/run.h"

namespace assize::scenarios {

/// One way in which a run failed.
///
/// Two failures with equal signatures are of one kind: the same property broke, and the events that
/// explain it are of the same kinds and happened in the same kinds of processes. Times, numbers and
/// names do not count. With a known cause, only the property and that cause count.
struct Failure {
    /// "durability.acked-survives"; or "limit.write_outage", "impact.skipped", "crash", or
    /// "internal-error".
    std::string property;
    /// The property and a hash of the witness: "durability.acked-survives-7b3e01c2". Or the
    /// property and the caveat.
    std::string signature;
    std::string summary = {};  // One sentence, in the words of the verdict.
    std::string expected = {};
    std::string observed = {};
    std::string unpromised = {};  // Why no promise covers it. Empty if one does.
    std::string caveat = {};      // The id of its known cause. Empty if it has none.
    bool operator==(const Failure&) const = default;
};

/// The result of a run as far as a hunt needs it. Small, because workers send it to the hunt.
struct Outcome {
    enum class Ending : std::uint8_t {
        kHeld,           // No failure. Violations with a known cause are in `caveats`.
        kViolated,       // The run failed: see `failures`.
        kUndecided,      // The run shows no violation, but does not prove a guarantee either.
        kCrashed,        // The code under test crashed: see `failures`.
        kOverLimit,      // The run was stopped at a limit of time or events.
        kNoVerdict,      // The plan is not possible, or the cluster did not start: see `why`.
        kIdleFault,      // No failure, but a fault that the plan asks for had no effect.
        kNothingRan,     // No client had a record to send.
        kInternalError,  // An assertion of a checker failed: see `failures`.
    };
    Ending ending = Ending::kNoVerdict;
    std::string why = {};  // Why the run proves nothing, or less than its plan asked for.
    std::uint64_t trace_hash = 0;
    std::vector<Failure> failures = {};    // The leading one first.
    std::vector<std::string> probes = {};  // The coverage probes that it reached, sorted.
    RunStats stats = {};
    std::vector<std::string> caveats = {};      // The known causes of its violations, sorted.
    bool has_unscoped_caveat = false;           // See Verdict.
    checkers::RunImpact run_impact = {};        // The same.
    std::vector<checkers::Advice> advice = {};  // The same.
    /// The faults that hit nothing although they must (RunError), by their index in Plan::faults.
    std::vector<std::int64_t> idle_faults = {};
    /// The properties that are undecided, whether or not they are promised. They have no signature.
    std::vector<Failure> doubts = {};

    /// Returns true if the run reached its end and was checked.
    bool has_verdict() const {
        return ending != Ending::kCrashed && ending != Ending::kOverLimit &&
               ending != Ending::kNoVerdict && ending != Ending::kInternalError;
    }
};

std::string_view to_string(Outcome::Ending ending);
/// Returns the exit code that `assize run` has for such a run.
ExitCode exit_code_of(Outcome::Ending ending);

}  // namespace assize::scenarios
