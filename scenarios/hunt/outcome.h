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
/// names do not count.
struct Failure {
    std::string property;  // "durability.acked-survives", or "crash" for an exception.
    /// The property and a hash of the witness: "durability.acked-survives-7b3e01c2".
    std::string signature;
    std::string summary = {};  // One sentence, in the words of the verdict.
    std::string expected = {};
    std::string observed = {};
    std::string unpromised = {};  // Why no promise covers it. Empty if one does.
    bool operator==(const Failure&) const = default;
};

/// The result of a run as far as a hunt needs it. Small, because workers send it to the hunt.
struct Outcome {
    enum class Ending : std::uint8_t {
        kHeld,
        kViolated,   // A promised guarantee broke: see `failures`.
        kUndecided,  // The run shows no violation, but does not prove a guarantee either.
        kCrashed,    // The code under test crashed: see `failures`.
        kOverLimit,  // The run was stopped at a limit of time or events.
        kNoVerdict,  // The plan is not possible, or the cluster did not start: see `why`.
    };
    Ending ending = Ending::kNoVerdict;
    std::string why = {};  // Why the run proves nothing, or less than its plan asked for.
    std::uint64_t trace_hash = 0;
    std::vector<Failure> failures = {};    // The leading one first.
    std::vector<std::string> probes = {};  // The coverage probes that it reached, sorted.
    RunStats stats = {};
};

std::string_view to_string(Outcome::Ending ending);

}  // namespace assize::scenarios
