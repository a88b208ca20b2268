#include "checkers/core/checker_assert.h"

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>

#include "sim/invariant.h"

namespace assize::checkers {

void fail_assertion(const char* condition, const char* why, const char* file, int line) {
    const sim::InvariantContext* run = sim::exchange_invariant_context(nullptr);
    fmt::print(stderr,
               "internal error: an assertion of a checker failed at {}:{}: {} ({}); {}\n"
               "The run has no verdict. This is a bug in Assize, not in Kafka or in your "
               "application. Please report it with this message.\n",
               file, line, why, condition, run ? run->where() : "outside a simulation");
    std::fflush(stderr);
    std::quick_exit(kFailedAssertionExitCode);
}

}  // namespace assize::checkers
