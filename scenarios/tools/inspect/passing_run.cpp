#include "scenarios/tools/inspect/passing_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "scenarios/run/needed_faults.h"
#include "scenarios/tools/inspect/fault_list.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

namespace {

bool breaks(const checkers::Verdict& verdict, const std::string& property) {
    const checkers::PropertyVerdict* found = verdict.find(property);
    return found && found->has_violation();
}

}  // namespace

sim::Result<ExaminedRun, LoadError> nearest_passing_run(const ExaminedRun& failed,
                                                        const CommonOptions& common) {
    if (auto real = refuse_real_run(failed.path)) return sim::Failure(std::move(*real));
    const checkers::PropertyVerdict* leading = failed.summary.verdict.leading();
    if (!leading || !leading->has_violation()) {
        return sim::Failure(
            LoadError{ExitCode::kUsage,
                      fmt::format("{} has no failure to explain; name a second run", failed.path)});
    }
    std::vector<FaultList> faults = faults_in(failed.log);
    std::ranges::reverse(faults);
    for (const FaultList& fault : faults) {
        if (fault.fault >= failed.plan.faults.size()) continue;
        auto run = examine(without_fault(failed.plan, fault.fault),
                           fmt::format("the same without '{}'", fault.what), common);
        if (run && !breaks(run->summary.verdict, leading->name)) return run;
        if (!run && run.error().code == ExitCode::kInterrupted) return run;
    }
    return sim::Failure(
        LoadError{ExitCode::kUsage,
                  fmt::format("{} also fails if any one of its {} faults is left out; name a "
                              "second run",
                              failed.path, faults.size())});
}

}  // namespace assize::scenarios
