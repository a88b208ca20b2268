#pragma once

#include <string>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A run, read from its folder.
struct SavedRun {
    std::string folder;  // As given by the user.
    reports::RunSummary summary;
    reports::EventLog log;
    std::string plan;  // Content of plan.toml. Empty if the file is missing.
};

/// Reads verdict.json, trace.jsonl.zst and plan.toml of a run folder, such as out/latest.
/// Fails: with a message that has the file, the error, and a solution.
sim::Result<SavedRun, std::string> read_saved_run(const std::string& folder);

}  // namespace assize::scenarios
