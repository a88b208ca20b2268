#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/search/batch/observers/probes/probes.h"
#include "scenarios/search/batch/results/hunt_result.h"

namespace assize::scenarios {

/// The additional information that the report of a hunt needs besides the HuntResult.
struct HuntReportOptions {
    /// A reason why the hunt does not pass even without failures, such as a missing shard. Empty if
    /// there is no such reason.
    std::string trouble = {};
    std::optional<ExitCode> exit_code = std::nullopt;
    std::string page = {};  // The path of hunt.html, which the report names. May be empty.
    /// Set if the report is written to a file in this folder. Such a report has links and pictures.
    std::optional<std::filesystem::path> folder = std::nullopt;
    std::filesystem::path out = {};    // The folder of the results, in which the hunt can continue.
    std::filesystem::path junit = {};  // The value of --junit, if any.
};

/// Returns the report for the terminal, hunt.html and --summary. It ends with the command that
/// repeats the hunt.
reports::Document hunt_document(const HuntResult& result, const HuntReportOptions& options);

/// Returns the coverage probes that no run reached.
std::vector<Probe> missing_probes(const HuntResult& result);

/// Returns a one-line summary of the progress of a running hunt.
std::string hunt_progress(const HuntResult& result);

/// Returns the workflow commands that show failures as annotations in GitHub Actions. GitHub shows
/// only ten annotations for each step. If there are more than nine kinds of failure, the tenth
/// annotation therefore says how many kinds were left out.
std::string github_annotations(const HuntResult& result);

}  // namespace assize::scenarios
