#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/batch/observers/probes/probes.h"
#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The information for the report of a hunt that is not in its result.
struct HuntReportOptions {
    std::string trouble = {};  // As for to_junit().
    std::optional<ExitCode> exit_code = std::nullopt;
    std::string page = {};  // The path of hunt.html, which the report names. May be empty.
    /// Set if the report will be a file in this folder. It then has links and pictures.
    std::optional<std::filesystem::path> folder = std::nullopt;
};

/// Returns the report for the terminal, hunt.html and --summary. It ends with the command that
/// repeats the hunt.
reports::Document hunt_document(const HuntResult& result, const HuntReportOptions& options);

/// Returns the coverage probes that no run reached.
std::vector<Probe> missing_probes(const HuntResult& result);

/// Returns the state of a running hunt in one line.
std::string hunt_progress(const HuntResult& result);

/// Returns the commands that show failures beside the code in GitHub Actions. GitHub shows only
/// ten for each step, so the last one counts the remaining failures.
std::string github_annotations(const HuntResult& result);

}  // namespace assize::scenarios
