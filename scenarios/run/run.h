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
#include "reports/trace/run_summary.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "sim/result.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {
class Simulation;
}

namespace assize::checkers {
class CheckerSet;
struct OutsideEvidence;
struct Requirements;
}  // namespace assize::checkers

namespace assize::scenarios {

class ClientLibrary;
class ClusterUnderTest;
class ExternalClients;
class ThreadTraps;
class World;
struct RunResult;

/// A view of a run that is still in progress. The methods do not change the run's events or its
/// final verdict.
/// Requires: The methods are called between two events, before the run has ended.
class RunSoFar {
public:
    /// Returns the result so far, without a verdict.
    virtual RunResult figures() = 0;
    /// Returns the verdict for the events so far. If `earlier` is not null, results that are
    /// expensive to compute are copied from it (see CheckerSet::so_far()).
    virtual checkers::VerdictSoFar decide(const checkers::Verdict* earlier) = 0;
    /// Calls read(path) with a trace file that contains all events so far. Does nothing if the run
    /// writes no trace file.
    virtual void lend_trace_file(const std::function<void(const std::filesystem::path&)>& read) = 0;

protected:
    ~RunSoFar() = default;
};

class Operator;

/// Applications that only real nodes can serve, together with the checks of their guarantees.
class KafkaWorkload {
public:
    virtual void start(World& world, Operator& by) = 0;
    /// Returns true if no record is outstanding. Requires: The final reads have ended.
    virtual bool has_caught_up() = 0;
    virtual void check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) = 0;

protected:
    ~KafkaWorkload() = default;
};

/// Real nodes or clients that replace the simulated ones (see scenarios/kafka/).
struct RealProcesses {
    sim::Duration date_shift;  // The time from sim::kWallEpoch to the date at which the run starts.
    /// Creates the cluster and adds its hosts to the simulation, or returns an error message.
    std::function<sim::Result<std::unique_ptr<ClusterUnderTest>, std::string>(sim::Simulation&)>
        make_cluster;
    ClientLibrary* clients;  // Null if the clients are simulated.
    KafkaWorkload* workload = nullptr;
    ThreadTraps* traps = nullptr;  // Null unless the jars are rewritten.
};

/// Adds what only the caller of run() knows to the inputs of the verdict. The result has no verdict
/// yet.
using BeforeVerdict =
    std::function<void(RunResult&, checkers::Requirements&, checkers::OutsideEvidence&)>;

/// The options of a run. Only `external_clients`, `sees_nodes`, `real_time`, `real` and
/// `quiet_period` change the events of the run. The other options can at most stop the run early.
struct RunOptions {
    std::string reproduce = {};  // The command that repeats this run, for messages.
    /// The zstd-compressed file for all events. If empty, no file is written.
    std::string trace_file = {};
    /// Functions that create additional trace subscribers. Each function is called once, after the
    /// trace has been created. The subscribers receive all events and are destroyed after the run.
    std::vector<std::function<std::unique_ptr<sim::TraceSubscriber>(sim::Trace&)>> observers = {};
    /// Called at the end with the verdict, while the observers still exist.
    std::function<void(const checkers::Verdict&)> on_verdict = {};
    /// Called once, at the time when the run can switch to another plan (the "branch point"). The
    /// caller can fork the process in this call. Returns the plan with which the run continues.
    /// Requires: The returned plan outlives the run and satisfies can_branch() in branch.h.
    std::function<const Plan&()> branch = {};
    /// A later branch point than `branch`. If this is set, the run withholds the plan's last fault.
    /// It calls the function before each step of the faults phase, with the time of that phase at
    /// which the step ends, until the function returns a plan. That plan's last fault is then
    /// added. Requires: That fault starts within the step. The plan outlives the run, and satisfies
    /// can_branch_late() in branch.h.
    std::function<const Plan*(sim::Duration until)> late_branch = {};
    /// Called periodically. Returns true if the user wants to stop the run.
    std::function<bool()> interrupted = {};
    bool stop_at_violation = false;                 // Stops the run when an invariant is violated.
    sim::Duration max_time = sim::Duration::max();  // The limit in virtual time.
    ExternalClients* external_clients = nullptr;  // If null, the simulated clients of the plan run.
    /// Called periodically with the number of events so far. Returns true to stop the run because a
    /// limit of the caller has been reached.
    std::function<bool(std::uint64_t)> over_limit = {};
    /// Called outside of all fibers, at least once every 10 ms of virtual time. The function must
    /// not change anything.
    std::function<void(const World&)> after_step = {};
    /// Called after the last event, before the run is checked.
    std::function<void()> on_last_event = {};
    checkers::CaveatPolicy caveats = {};
    /// Called before the first event, after the observers have been created.
    std::function<void(RunSoFar&)> on_begin = {};
    /// If false, the checkers get only the events that are also visible with real nodes (see
    /// checkers/without_nodes.h).
    bool sees_nodes = true;
    /// For a plan with real processes, the folder that keeps their logs and settings. If it is
    /// empty, a temporary folder is used.
    std::filesystem::path nodes_folder = {};
    bool real_time = false;  // True if real nodes do not run in virtual time.
    std::optional<RealProcesses> real = std::nullopt;  // Set by real::run_on_kafka().
    bool strict = false;                               // See Verdict::is_strict.
    /// Additional time without faults before the final check. It must not change any result.
    sim::Duration quiet_period = sim::Duration::zero();
    BeforeVerdict before_verdict = {};
    /// Called after the verdict. Returns true if the process calls _exit() before it makes another
    /// run. The simulation is then not destroyed, which spares a forked process the copies of all
    /// its memory pages.
    std::function<bool()> is_last_of_process = {};
};

struct RunStats {
    std::uint64_t events = 0;
    sim::Duration virtual_time = sim::Duration::zero();
    std::int64_t wall_ns = 0;
    std::int64_t records_acked = 0;      // Sends that the producer reported as written.
    std::int64_t records_delivered = 0;  // Does not include the records of the final check.
    std::int64_t faults = 0;             // The number of faults that started.
    std::int64_t faults_idle = 0;  // The number of random faults that started but had no effect.
};

/// An error in the plan. Either the plan cannot be run, or a fault had no effect.
struct RunError {
    enum class Kind : std::uint8_t {
        kNoVerdict,  // The run does not allow any conclusion about the cluster.
        kIdleFault,  // A fault had no effect. The verdict describes a run without that fault.
        /// A line of the application's report is invalid. `what` starts with the line's location.
        kDamagedReport,
    };
    std::string what;
    int line = 0;  // The line in the plan's file, if known.
    Kind kind = Kind::kNoVerdict;
    std::int64_t fault = -1;  // The index in Plan::faults. Set only for kIdleFault.
};

/// The result of a run.
struct RunResult {
    checkers::Verdict verdict;
    std::uint64_t trace_hash = 0;
    RunStats stats;
    std::optional<reports::RealTarget> target = std::nullopt;  // Empty for a run on the model.
    /// With Jars::kCoverage, the executed code of the nodes' release, or else of the clients'. See
    /// real::HookFile::probes().
    std::string coverage = {};
    /// Errors such as a topic that could not be created, a cluster that did not start, or a fault
    /// that had no effect.
    std::vector<RunError> errors = {};
    std::vector<std::string> file_errors = {};  // Files that could not be written.
    /// Notes for the user, for example about failed admin requests or random faults without effect.
    std::vector<std::string> notes = {};
    std::vector<reports::IdleFault> idle_faults = {};  // The optional ones. See also `errors`.
    /// The exception that stopped the code under test, if any.
    std::optional<std::string> crash = std::nullopt;
    bool interrupted = false;
    /// True if the run was stopped by a livelock, `stop_at_violation`, `max_time` or `over_limit`.
    bool stopped_early = false;
    bool served = false;  // True if the run served real clients (`assize serve`).
    /// Describes the livelock that stopped the run, if any.
    std::optional<std::string> livelock = std::nullopt;
    /// The kinds of the faults that were added while `assize serve` was running, such as "crash".
    std::vector<std::string_view> steered = {};
    bool is_empty = false;  // True if no client had a record to send and no guarantee was violated.

    /// Returns true if there was nothing to check because of an error in the plan.
    bool lacks_verdict() const;
    /// Returns true if the run has a verdict to report, even if its files could not be written.
    bool has_verdict() const;
};

/// Returns the exit code of a run. The code follows from the verdict, or from the reason why there
/// is no verdict. An error in the plan gives kBadInput, unless the result is "violated".
ExitCode exit_code_of(const RunResult& result);

/// Runs a plan from its first event to its last. The run starts the cluster and the clients, lets
/// them warm up, injects the faults, heals the cluster, and reads all records again. With a
/// simulated cluster, the plan determines all events, so equal plans have equal trace hashes.
/// Requires: No other simulation exists in this thread.
RunResult run(const Plan& plan, const RunOptions& options = {});

/// Sets the function to which run() passes the plans that have real processes. It is not
/// called directly, because the program `assize-run` does not contain it (see
/// docs/internals/building.md#assize-run). Without it, such a plan gets an error.
void set_runner_for_kafka(RunResult (*runner)(const Plan&, RunOptions));

}  // namespace assize::scenarios
