#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/experiments.h"

namespace assize::reports {

/// The cost of a program in a session in virtual time.
struct ProgramCost {
    std::string name;  // For example "service-db", "setup" or "Assize".
    std::int64_t cpu_ns = 0;
    std::int64_t timeouts_per_second = 0;  // Of virtual time.

    /// Returns true if the program's timeouts cost more than those of the usual runtimes.
    bool is_restless() const { return timeouts_per_second >= 300; }
    bool operator==(const ProgramCost&) const = default;
};

/// The counts and durations that describe how large a run was.
struct RunStats {
    std::int64_t events = 0;  // The number of events in the trace.
    std::int64_t virtual_ns = 0;
    std::int64_t wall_ns = 0;
    std::int64_t records_acked = 0;
    std::int64_t records_delivered = 0;
    std::int64_t faults = 0;       // The number of faults that started.
    std::int64_t faults_idle = 0;  // The number of random faults that started but had no effect.
    std::vector<ProgramCost> programs = {};

    bool operator==(const RunStats&) const = default;
};

/// kChecked means that the run was executed a second time and gave the same result.
enum class Determinism : std::uint8_t { kNotChecked, kChecked };

/// Describes the real Kafka cluster that a run used.
struct RealTarget {
    std::string version = {};  // The version of the nodes, such as "4.4.0". Empty for the model.
    std::string clients = {};  // The version of the Java clients. Empty for simulated clients.
    std::string java = {};     // The Java version, such as "17.0.15".
    std::int64_t nodes_cpu_ns = 0;  // The CPU time of all JVMs.
    /// The CPU time of Assize itself, which runs the network proxy, the clients and the checkers.
    std::int64_t assize_cpu_ns = 0;
    bool has_virtual_time = false;
    /// True if the nodes ran in virtual time, and real time did not influence them.
    bool is_replayable = false;
    /// The checksum of the jars of each release in the run, by a name such as "kafka:4.4.0".
    std::map<std::string, std::string> jars_sha256 = {};
    bool has_warm_jvms = false;  // True if the JVMs were copies of a warm one.
    /// The fingerprint of everything outside the plan that a run in virtual time depends on, by the
    /// name of the input. See docs/guides/real-kafka.md.
    std::map<std::string, std::string> environment = {};
    /// The number of each kind of exception in the nodes' logs that Kafka does not expect. A key is
    /// its class and its first frame in Kafka's code.
    std::map<std::string, std::int64_t> unusual_errors = {};
};

/// A fault of the plan that did not start, did not finish, or hit nothing.
struct IdleFault {
    std::int64_t fault = 0;  // The index in the plan.
    bool is_optional = false;
    std::string what = {};
};

/// A line about an error in the output of a real application.
struct LoggedError {
    sim::Instant at = sim::Instant::origin();  // When Assize read the line.
    std::string line = {};
};

/// Everything that reports need to know about a run, apart from its events. The content is the same
/// whether the run has just ended or was read from its folder.
struct RunSummary {
    std::string scenario;  // The scenario's name, such as "leader_crash".
    std::string path;      // The path of the scenario or plan, as the user gave it.
    std::string title = {};
    std::uint64_t seed = 0;
    std::string version;  // The Assize version, such as "0.1.0".
    /// The commit, such as "1f3c9aa". It ends in "-dirty" if there were uncommitted changes.
    std::string git;
    std::string cluster = {};  // For example, "3 brokers, 3 controllers".
    /// The kinds of faults in the plan, such as "crash, cut". Empty if the plan has no faults.
    std::string faults = {};
    /// The name of the bug that was switched on in the simulated cluster with --bug, if any.
    std::string bug = {};
    RunStats stats = {};
    std::uint64_t trace_hash = 0;
    /// The output folder, such as "out/leader_crash-1". Empty if no folder is kept.
    std::string folder = {};
    /// The names of the files in `folder`, with the most useful file first.
    std::vector<std::string> files = {};
    std::vector<std::string> notes = {};  // Further remarks, in sentences.
    std::string reproduce;                // The complete command that reproduces the run.
    /// The options that its plan needs, such as " --allow-jars kafka", each after a space.
    std::string permissions = {};
    Determinism determinism = Determinism::kNotChecked;
    /// True if a limit stopped the run, so the trace covers only the first part of the run.
    bool stopped_early = false;
    checkers::Verdict verdict;
    /// The one-based numbers of the faults that started and had an effect. Set only for scenarios
    /// that test a real application (see the scenario's [app] table).
    std::vector<std::int64_t> faults_fired = {};
    std::optional<RealTarget> target = std::nullopt;  // Empty if the run was simulated.
    bool completed = true;                            // False if a limit or a signal ended the run.
    /// The faults that are necessary to cause the run's headline, as zero-based indexes into the
    /// plan. An empty list means that the headline also occurs without faults. std::nullopt means
    /// that the needed faults are unknown.
    std::optional<std::vector<std::int64_t>> needed_faults = std::nullopt;
    /// The changes that were tested, and that did not help or caused something worse.
    std::vector<checkers::Advice> rejected_advice = {};
    std::vector<IdleFault> idle_faults = {};
    std::optional<Experiments> experiments = std::nullopt;
    std::vector<LoggedError> logged_errors = {};  // Only in virtual time. In chronological order.
    /// The exit code of the command, if it depends on this run alone. It is not written to files.
    std::optional<int> exit_code = std::nullopt;

    /// Returns text such as "real Kafka 4.4.0", or an empty string for a simulated run.
    std::string target_name() const {
        if (!target) return "";
        return (target->version.empty() ? "simulated cluster" : "real Kafka " + target->version) +
               (target->clients.empty() ? "" : " with the Java clients " + target->clients);
    }
    bool is_replayable() const { return !target || target->is_replayable; }
};

/// Formats a hash as 16 hex digits, such as "9c1f04e2a77b0d15".
std::string hash_text(std::uint64_t hash);

}  // namespace assize::reports
