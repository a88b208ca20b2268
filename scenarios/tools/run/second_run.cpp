#include "scenarios/tools/run/second_run.h"

#include <fmt/format.h>

#include "scenarios/console/print_error.h"
#include "scenarios/tools/run/first_difference.h"
#include "scenarios/tools/run/seed.h"

namespace assize::scenarios {

ExitCode compare_runs(const Plan& plan, const LiveRun& first, const LiveRun& second,
                      const std::string& reproduce) {
    if (second.result.trace_hash == first.result.trace_hash) return ExitCode::kHeld;
    return print_error(
        ExitCode::kNonDeterminism,
        fmt::format("two runs of the same plan differ, with seed {}: {}\nReproduce:  {} "
                    "--check-determinism",
                    seed_text(plan.seed),
                    first_difference(first.log, second.log)
                        .value_or("their trace hashes differ, but their events do not"),
                    reproduce));
}

}  // namespace assize::scenarios
