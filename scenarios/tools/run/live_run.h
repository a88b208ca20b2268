#pragma once

namespace assize::reports {
class OutlineRecorder;
}

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "reports/trace/event_log.h"
#include "scenarios/console/common_options.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/limits.h"

namespace assize::scenarios {

/// A run with all data for its reports.
struct LiveRun {
    RunResult result;
    reports::EventLog log;     // Read from the trace file; of a long run only an excerpt.
    bool is_brief = false;     // The log was not read, so the run gets no pictures and no page.
    bool is_at_limit = false;  // The first note of the result names it.
};

struct LiveOptions {
    std::string reproduce;                        // The command that repeats this run.
    std::string trace_file = {};                  // File for all facts. Empty: a temporary one.
    std::string history_file = {};                // File for the history. Empty: no file.
    std::size_t history_sends_max = 500'000;      // With more sends a note replaces that file.
    ExternalClients* external_clients = nullptr;  // See RunOptions.
    bool ends_itself =
        false;  // `external_clients` reacts to Ctrl-C and limits, and reports progress.
    Limits limits = {};
    checkers::CaveatPolicy caveats = {};
    /// Called before the first event, in this order, for a report that follows the run.
    std::function<void(const sim::Trace&, reports::OutlineRecorder&)> on_trace = {};
    std::function<void(RunSoFar&)> on_begin = {};
    std::string metrics_file = {};  // File for metrics over time. Empty: none are collected.
    /// Called after the run. Returns true if it needs no log, unless it is long.
    std::function<bool(const RunResult&)> is_brief = {};
    bool sees_nodes = true;  // See RunOptions.
    /// Runs the plan on real nodes. Empty: run() does it on the model.
    std::function<RunResult(const Plan&, const RunOptions&)> run_on_nodes = {};
    bool strict = false;  // See Verdict::is_strict.
    /// Called after the run, before `is_brief`. The verdict is settled again afterwards.
    std::function<void(RunResult&)> amend = {};
};

/// Runs a plan for a user: Ctrl-C stops it, progress is shown, and after a crash of the code under
/// test the program prints the seed and exits with ExitCode::kCrashed. After a failed assertion of
/// a checker it does the same, but with ExitCode::kInternal.
/// A run that reaches a limit has a note that names it, and is undecided unless it broke a promise.
LiveRun run_live(const Plan& plan, const LiveOptions& options, const CommonOptions& common);

/// The option --metrics [FILE].
struct MetricsOption {
    std::optional<std::string> file = std::nullopt;  // Empty if the option has no value.

    /// Returns the value for LiveOptions::metrics_file of the run in `folder`.
    std::string file_in(const std::filesystem::path& folder) const {
        return file && file->empty() ? (folder / kMetricsFile).string() : file.value_or("");
    }
};

}  // namespace assize::scenarios
