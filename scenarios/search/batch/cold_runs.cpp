#include "scenarios/search/batch/cold_runs.h"

#include <fmt/format.h>

#include "reports/words/sentences.h"

namespace assize::scenarios {

std::string in_words(const ColdRuns& runs) {
    if (runs.seed) {
        return fmt::format("It also occurs on cold JVMs, with seed {}.", *runs.seed);
    }
    return fmt::format(
        "It occurred on copies of a warm JVM, {}. Before you report a bug of Kafka, try its plan "
        "with `assize run PLAN --set kafka.jvms=cold` and other seeds.",
        runs.ended == 0
            ? "and no run on cold JVMs reached a verdict in time"
            : fmt::format("but not in {} on cold JVMs", reports::count_of(runs.ended, "run")));
}

}  // namespace assize::scenarios
