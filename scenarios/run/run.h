#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "sim/result.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {
class Simulation;
}

namespace assize::scenarios {

class ClusterUnderTest;
class ExternalClients;
class World;
struct RunResult;

/// A run that goes on. No function changes its events or its final verdict.
/// Requires: they are called between two events, before the last one.
class RunSoFar {
public:
    /// Returns the result so far, without a verdict.
    virtual RunResult figures() = 0;
    /// See CheckerSet::so_far().
    virtual checkers::VerdictSoFar decide(const checkers::Verdict* earlier) = 0;
    /// Calls read(path) with a trace file that has all facts so far, if the run writes one.
    virtual void lend_trace_file(const std::function<void(const std::filesystem::path&)>& read) = 0;

protected:
    ~RunSoFar() = default;
};

/// Real nodes that take the place of the model: see scenarios/real/.
struct RealNodes {
    sim::Duration date_shift;  // From sim::kWallEpoch to the date at which the run starts.
    /// Adds their hosts. Fails: with a description.
    std::function<sim::Result<std::unique_ptr<ClusterUnderTest>, std::string>(sim::Simulation&)>
        make;
};

/// Options of a run. Except for `external_clients`, `sees_nodes`, `real_nodes` and `quiet_period`
/// they do not change its events, only when it is stopped.
struct RunOptions {
    std::string reproduce = {};   // The command that repeats this run, for messages.
    std::string trace_file = {};  // File for all facts, zstd-compressed. Empty: no file.
    /// Functions that create further subscribers. Each is called once when the trace exists. The
    /// subscribers get all facts and are destroyed after the run.
    std::vector<std::function<std::unique_ptr<sim::TraceSubscriber>(sim::Trace&)>> observers = {};
    /// Called at the end with the verdict, while the observers still exist.
    std::function<void(const checkers::Verdict&)> on_verdict = {};
    /// Called at the branch point, where the caller can fork the process. Returns the plan with
    /// which the run continues. Requires: it outlives the run, and can_branch() (branch.h).
    std::function<const Plan&()> branch = {};
    /// Called periodically. Returns true if the user wants to stop the run.
    std::function<bool()> interrupted = {};
    bool stop_at_violation = false;                 // Of a white-box invariant.
    sim::Duration max_time = sim::Duration::max();  // Virtual.
    ExternalClients* external_clients = nullptr;    // Null: the clients of the plan run.
    /// Called periodically with the number of events. Returns true at a limit of the caller.
    std::function<bool(std::uint64_t)> over_limit = {};
    /// Called outside of all fibers, at least each 10 ms of virtual time. It may only read.
    std::function<void(const World&)> after_step = {};
    /// Called after the last event, before the run is checked.
    std::function<void()> on_last_event = {};
    checkers::CaveatPolicy caveats = {};
    /// Called before the first event, after the observers were made.
    std::function<void(RunSoFar&)> on_begin = {};
    /// False: only the facts are checked that real nodes would show (checkers/without_nodes.h).
    bool sees_nodes = true;
    std::optional<RealNodes> real_nodes = std::nullopt;  // Set by real::run_on().
    bool strict = false;                                 // See Verdict::is_strict.
    /// More time without faults before the final check. It must not change any result.
    sim::Duration quiet_period = sim::Duration::zero();
};

struct RunStats {
    std::uint64_t events = 0;
    sim::Duration virtual_time = sim::Duration::zero();
    std::int64_t wall_ns = 0;
    std::int64_t nodes_cpu_ns = 0;       // Processor time of real nodes.
    std::int64_t records_acked = 0;      // Sends that the producer reported as written.
    std::int64_t records_delivered = 0;  // Without those of the final check.
    std::int64_t faults = 0;             // That began.
    std::int64_t faults_idle = 0;        // Random faults that began, but had no effect.
};

/// An error of the plan: it cannot be run, or a fault had no effect.
struct RunError {
    enum class Kind : std::uint8_t {
        kNoVerdict,      // The run says nothing about the cluster.
        kIdleFault,      // A fault hit nothing. The verdict is about the run without it.
        kDamagedReport,  // A line of the application. `what` begins with its place.
    };
    std::string what;
    int line = 0;  // In the plan's file, if known.
    Kind kind = Kind::kNoVerdict;
    std::int64_t fault = -1;  // Index in Plan::faults, with kIdleFault.
};

/// The result of a run.
struct RunResult {
    checkers::Verdict verdict;
    std::uint64_t trace_hash = 0;
    RunStats stats;
    /// Topics that could not be created, a cluster that did not start, faults that hit nothing.
    std::vector<RunError> errors = {};
    std::vector<std::string> file_errors = {};  // Files that could not be written.
    /// Notes for the user: failed requests of an operator, random faults without effect.
    std::vector<std::string> notes = {};
    /// The exception that stopped the code under test, if any.
    std::optional<std::string> crash = std::nullopt;
    bool interrupted = false;
    bool stopped_early = false;  // At a violation, or at a limit.
    bool served = false;         // It had real clients in place of those of the plan.
    std::optional<std::string> livelock = std::nullopt;  // Its description, if one stopped the run.
    std::vector<std::string_view> steered = {};  // The actions of faults that a session has added.
    bool is_empty = false;  // No client had a record to send, and no guarantee was violated.

    /// Returns true if an error of the plan left nothing to check.
    bool lacks_verdict() const;
    /// Returns true if the run has a verdict to report, even if its files could not be written.
    bool has_verdict() const;
};

/// Returns the exit code of a run, which follows from its verdict, or from the reason why it has
/// none. An error of the plan gives kBadInput unless the result is "violated".
ExitCode exit_code_of(const RunResult& result);

/// Runs a plan from its first to its last event: starts the cluster and the clients, lets them warm
/// up, injects the faults, heals, and reads all records again.
/// With the model the plan determines all events: equal plans have equal trace hashes.
/// Requires: no other simulation exists in this thread.
RunResult run(const Plan& plan, const RunOptions& options = {});

}  // namespace assize::scenarios
