#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/os/stopwatch.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/live_run.h"
#include "scenarios/tools/run/summary.h"

namespace assize::scenarios {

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
