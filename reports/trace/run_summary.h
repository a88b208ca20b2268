#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// The size of a run.
struct RunStats {
    std::int64_t events = 0;  // Facts in the trace.
    std::int64_t virtual_ns = 0;
    std::int64_t wall_ns = 0;
    std::int64_t records_acked = 0;
    std::int64_t records_delivered = 0;
    std::int64_t faults = 0;       // Faults that began.
    std::int64_t faults_idle = 0;  // Random faults among them that had no effect.

    bool operator==(const RunStats&) const = default;
};

/// Whether the run was repeated with the same result.
enum class Determinism : std::uint8_t { kNotChecked, kChecked };

/// The real Kafka on which a run took place. Such a run cannot be replayed.
struct RealTarget {
    std::string version = {};        // "4.4.0"
    std::string java = {};           // "17.0.15"
    std::int64_t nodes_cpu_ns = 0;   // Of all JVMs.
    std::int64_t assize_cpu_ns = 0;  // Of the proxy, the clients and the checkers.
};

/// All that reports need of a run beside its events. It is the same whether the run has just ended
/// or is read from its folder.
struct RunSummary {
    std::string scenario;  // Its name: "leader_crash".
    std::string path;      // Of the scenario or plan, as the user gave it.
    std::string title = {};
    std::uint64_t seed = 0;
    std::string version;       // Of Assize: "0.1.0".
    std::string git;           // "1f3c9aa", with "-dirty" after changes.
    std::string cluster = {};  // "3 brokers, 3 controllers"
    std::string faults = {};   // The kinds of the plan: "crash, cut"; empty: none.
    std::string bug = {};      // The planted bug; empty: none.
    RunStats stats = {};
    std::uint64_t trace_hash = 0;
    std::string folder = {};              // Of the run: "out/leader_crash-1"; empty: none is kept.
    std::vector<std::string> files = {};  // The names of the files in it, the most useful first.
    std::vector<std::string> notes = {};  // Further remarks, in sentences.
    std::string reproduce;                // The whole command.
    Determinism determinism = Determinism::kNotChecked;
    bool stopped_early = false;  // By a limit: the trace is only the first part of the run.
    checkers::Verdict verdict;
    /// Only with [app]: the numbers, from 1, of the faults that began and had an effect.
    std::vector<std::int64_t> faults_fired = {};
    std::optional<RealTarget> target = std::nullopt;  // None: the model.
    bool completed = true;                            // False if a limit or a signal ended the run.
    /// The faults without which the headline of the run does not occur, by their places in the
    /// plan, from 0. Empty if it also occurs without any fault. None if this is not known.
    std::optional<std::vector<std::int64_t>> needed_faults = std::nullopt;
    /// The exit code of the command, if this run decides it. It is not written to files.
    std::optional<int> exit_code = std::nullopt;

    /// Returns "real Kafka 4.4.0", or nothing for the model.
    std::string target_name() const { return target ? "real Kafka " + target->version : ""; }
};

/// "9c1f04e2a77b0d15"
std::string hash_text(std::uint64_t hash);

}  // namespace assize::reports
