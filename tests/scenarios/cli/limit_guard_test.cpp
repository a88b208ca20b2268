#include <gtest/gtest.h>

#include <csignal>
#include <ctime>

#include "scenarios/cli/interrupt.h"
#include "scenarios/cli/limits.h"

namespace assize::scenarios {
namespace {

/// Uses ten seconds of processor time without a step, like a fiber that never waits.
void loop_without_waiting(const Limits& limits, bool is_interrupted) {
    const InterruptGuard interrupt_guard;
    const LimitGuard guard(limits, "assize run", "");
    if (is_interrupted) std::raise(SIGINT);
    const std::clock_t end = std::clock() + 10 * CLOCKS_PER_SEC;
    while (std::clock() < end) {
    }
}

TEST(LimitGuardDeathTest, EndsALoopThatNeverWaits) {
    EXPECT_EXIT(loop_without_waiting({.wall = sim::Duration::milliseconds(1)}, false),
                ::testing::ExitedWithCode(2), "reached --max-wall 1ms");
    EXPECT_EXIT(loop_without_waiting({}, true), ::testing::ExitedWithCode(130), "interrupted");
}

}  // namespace
}  // namespace assize::scenarios
