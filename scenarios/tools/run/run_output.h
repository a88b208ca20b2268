#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/live_run.h"

namespace assize::scenarios {

/// Returns the data of a run for reports, except its events and its folder.
reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce);

/// Sets `needed_faults` of a run that did not simply pass, by running its plan again without each
/// fault. It does nothing if that would take more than a second or two, or after Ctrl-C.
/// Requires: `summary` is the result of `plan` on the model, with the clients of the plan.
void find_needed_faults(const Plan& plan, reports::RunSummary& summary);

/// Prints the reason why a run has no verdict to standard error. Returns the exit code.
ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce);

/// Prints the errors of the plan (faults without effect), and a file that could not be written, to
/// standard error.
void print_plan_errors(const std::string& path, const RunResult& result);

/// Returns the errors of the plan with their positions in the file: "x.toml:35: fault 1 ...".
std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result);

/// Prints the time of each step of the command with -v.
class StepTimer {
public:
    explicit StepTimer(bool told) : told_(told) {}
    void done(std::string_view what) {
        const std::int64_t now = stopwatch_.elapsed_ns();
        if (told_) fmt::print(stderr, "assize: {} took {} ms\n", what, (now - begun_) / 1'000'000);
        begun_ = now;
    }

private:
    const bool told_;
    const Stopwatch stopwatch_;
    std::int64_t begun_ = 0;
};

/// Writes the files of a run with a verdict, and lists them in `summary`. The verdict comes last:
/// it completes the folder. If any file of the run could not be written, the folder gets no
/// verdict, `summary` has a note instead of the folder, and `live_run` has the error.
void write_reports(RunFolder& folder, reports::RunSummary& summary, LiveRun& live_run,
                   const std::string& plan_text, StepTimer& phases);

/// Prints the page of a run, or its verdict as JSON.
void print_report(const reports::RunSummary& summary, const LiveRun& live_run,
                  const CommonOptions& common);

}  // namespace assize::scenarios
