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
#include "scenarios/launch/limits.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/private_folder.h"

namespace assize::scenarios {

/// A run with all data for its reports.
struct LiveRun {
    RunResult result;
    /// The events of the run. For a long run, `log` contains only some of the events.
    reports::EventLog log;
    /// True if the events were not read into `log`. The run then gets no pictures and no HTML page.
    bool is_brief = false;
    /// True if the run reached a limit. The first note of the result names the limit.
    bool is_at_limit = false;
    /// The folder with the logs of real nodes. A temporary folder lives as long as this pointer.
    os::PrivateFolder nodes_folder = nullptr;
};

struct LiveOptions {
    std::string reproduce;        // The command that repeats this run.
    std::string trace_file = {};  // The file for all events. If empty, a temporary file is used.
    /// The file for the clients' operations, in Jepsen's history format. If the path is empty, no
    /// history is written.
    std::string history_file = {};
    /// If the run has more sends than this limit, the history file is not written, and the result
    /// gets a note instead.
    std::size_t history_sends_max = 500'000;
    ExternalClients* external_clients = nullptr;  // See RunOptions.
    /// True if `external_clients` handles Ctrl-C and limits, and reports progress itself.
    bool ends_itself = false;
    Limits limits = {};
    checkers::CaveatPolicy caveats = {};
    /// These two callbacks are called in this order before the first event. They allow a live
    /// report to follow the run.
    std::function<void(const sim::Trace&, reports::OutlineRecorder&)> on_trace = {};
    std::function<void(RunSoFar&)> on_begin = {};
    /// The file for metrics over time. If empty, no metrics are collected.
    std::string metrics_file = {};
    /// Called after the run. If the callback returns true, the events are not read from the trace
    /// file (see LiveRun::is_brief). For a long run, the callback is not called, and an excerpt of
    /// the events is always read.
    std::function<bool(const RunResult&)> is_brief = {};
    // See RunOptions for these three members.
    bool sees_nodes = true;
    std::filesystem::path nodes_folder = {};
    bool real_time = false;
    bool strict = false;  // True with --strict. See Verdict::is_strict.
    BeforeVerdict before_verdict = {};
};

/// Runs a plan interactively. Progress is shown, and Ctrl-C stops the run. If the code under test
/// crashes, the program prints the seed and exits with ExitCode::kCrashed. If an assertion of a
/// checker fails, it prints the seed and exits with ExitCode::kInternal.
///
/// A run that reaches a limit gets a note that names the limit. Such a run is undecided, unless it
/// violated a guarantee.
LiveRun run_live(const Plan& plan, const LiveOptions& options, const CommonOptions& common);

/// The option --metrics [FILE].
struct MetricsOption {
    /// An empty string if the option was given without a value.
    std::optional<std::string> file = std::nullopt;

    /// Returns the value for LiveOptions::metrics_file of the run in `folder`.
    std::string file_in(const std::filesystem::path& folder) const {
        return file && file->empty() ? (folder / kMetricsFile).string() : file.value_or("");
    }
};

}  // namespace assize::scenarios
