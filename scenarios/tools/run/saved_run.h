#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "reports/outline/excerpt.h"
#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A run, read from its folder.
struct SavedRun {
    std::string folder;  // As given by the user.
    reports::RunSummary summary;
    reports::EventLog log;
    std::string plan;  // Content of plan.toml. Empty if the file is missing.
};

/// Reads verdict.json, trace.jsonl.zst and plan.toml of a run folder, such as out/latest. If the
/// folder has an outline.json, the log has only the events of the reports and of `interest`.
/// Fails: with a message that has the file, the error, and a solution.
sim::Result<SavedRun, std::string> read_saved_run(const std::string& folder,
                                                  const reports::Interest& interest = {});

/// Returns an error for the folder of a run on a real Kafka. Commands that run its plan again ask
/// this, since the model would show another run.
std::optional<LoadError> refuse_real_run(const std::filesystem::path& folder);

/// Reads only the events: of a run folder, or of a trace that was read before. Fails: the same.
sim::Result<reports::Excerpt, std::string> read_events_in(const std::filesystem::path& folder,
                                                          const checkers::Verdict& verdict,
                                                          const reports::Interest& interest = {});
sim::Result<reports::Excerpt, std::string> read_events(const reports::EventLog::Origin& origin,
                                                       const checkers::Verdict& verdict,
                                                       const reports::Interest& interest = {});

/// Returns the path of a plan, given the plan itself or the folder of a run.
std::string plan_path_of(const std::string& run_or_plan);

/// Returns the folder of the run that `assize run --out OUT` has written; empty if there is none.
std::filesystem::path latest_run_in(const std::filesystem::path& out);

}  // namespace assize::scenarios
