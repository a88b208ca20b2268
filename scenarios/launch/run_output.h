#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/launch/live_run.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {

/// Builds the summary from which the reports of a run are generated. The summary includes neither
/// the events nor the run's folder.
reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce);

/// Prints the reason why a run has no verdict to standard error. Returns the exit code.
ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce);

/// Prints errors to standard error: the faults of the plan that had no effect, and the first file
/// that could not be written.
void print_plan_errors(const std::string& path, const RunResult& result);

/// Returns the errors of the plan with their file positions, such as "x.toml:35: fault 1 ...".
std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result);

/// With -v, prints how long each step of the command took.
class StepTimer {
public:
    explicit StepTimer(bool reported) : reported_(reported) {}
    void done(std::string_view what) {
        const std::int64_t now = stopwatch_.elapsed_ns();
        if (reported_)
            fmt::print(stderr, "assize: {} took {} ms\n", what, (now - begun_) / 1'000'000);
        begun_ = now;
    }

private:
    const bool reported_;
    const os::Stopwatch stopwatch_;
    std::int64_t begun_ = 0;
};

/// Calls RunFolder::create(), and tells the user if the run is not where it usually is.
sim::Result<RunFolder, std::string> open_run_folder(const std::filesystem::path& wanted,
                                                    const std::string& plan_text,
                                                    const RunFolder::Options& options,
                                                    const CommonOptions& common);

/// Writes the files of a run that has a verdict, and lists them in `summary`. The verdict is
/// written last, because it marks the folder as complete.
///
/// If a file cannot be written, the verdict is not written either. The error is then stored in
/// `live_run`, and `summary` gets a note instead of the folder's path.
void write_reports(RunFolder& folder, reports::RunSummary& summary, LiveRun& live_run,
                   const std::string& plan_text, StepTimer& phases);

/// Prints the report of a run, or its verdict as JSON.
void print_report(const reports::RunSummary& summary, const LiveRun& live_run,
                  const CommonOptions& common);

}  // namespace assize::scenarios
