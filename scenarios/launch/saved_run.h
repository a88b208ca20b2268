#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/about/followed.h"
#include "reports/outline/excerpt.h"
#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "scenarios/launch/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A run, read from its folder.
struct SavedRun {
    std::string folder;  // The path as the user gave it.
    reports::RunSummary summary;
    reports::EventLog log;
    std::string plan;  // Content of plan.toml. Empty if the file is missing.
};

/// Reads verdict.json, trace.jsonl.zst and plan.toml from a run folder, such as out/latest. If the
/// folder has an outline.json, the log contains only the events that the reports need and the
/// events that `interest` selects.
/// Fails: a file cannot be read. The message names the file and the error, and suggests a solution.
sim::Result<SavedRun, std::string> read_saved_run(const std::string& folder,
                                                  const reports::Interest& interest = {});

/// Returns an error if the folder contains a run on a real Kafka cluster. Such a run cannot be
/// repeated, because the simulation would produce different events from the same plan.
std::optional<LoadError> reject_unrepeatable_run(const std::filesystem::path& folder);

/// These functions read only the events, either from a run folder or from a trace that was read
/// before. They fail in the same way as read_saved_run().
sim::Result<reports::Excerpt, std::string> read_events_in(const std::filesystem::path& folder,
                                                          const checkers::Verdict& verdict,
                                                          const reports::Interest& interest = {});
sim::Result<reports::Excerpt, std::string> read_events(const reports::EventLog::Origin& origin,
                                                       const checkers::Verdict& verdict,
                                                       const reports::Interest& interest = {});

/// Returns the events about the named things, as reports::follow() does. Fails in the same way as
/// read_saved_run().
sim::Result<reports::Followed, std::string> follow_in(const SavedRun& run,
                                                      const std::vector<std::string>& texts);

/// Returns the path of a plan, given the plan itself or the folder of a run.
std::string plan_path_of(const std::string& run_or_plan);

/// Returns the folder of the latest run that `assize run --out OUT` wrote. Returns an empty path if
/// there is no such run.
std::filesystem::path latest_run_in(const std::filesystem::path& out);

/// Returns Verdict::time_zero of a saved run, or the origin if read_saved_run() would fail.
sim::Instant time_zero_of(const std::string& folder);

}  // namespace assize::scenarios
