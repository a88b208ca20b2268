#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>
#include <ctime>

#include "scenarios/console/interrupt.h"
#include "scenarios/launch/limits.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {
namespace {

/// Loops for two minutes without a step, like a fiber that never waits.
void loop_without_waiting(const Limits& limits, bool is_interrupted) {
    const InterruptGuard interrupt_guard;
    const LimitGuard guard(limits, "assize run", {});
    if (is_interrupted) std::raise(SIGINT);
    const os::Stopwatch stopwatch;
    while (stopwatch.elapsed_ns() < sim::Duration::seconds(120).nanoseconds()) {
    }
}

TEST(LimitGuardDeathTest, ends_a_loop_that_never_waits) {
    EXPECT_EXIT(loop_without_waiting({.wall = sim::Duration::milliseconds(1)}, false),
                ::testing::ExitedWithCode(2), "reached --max-wall 1ms");
    EXPECT_EXIT(loop_without_waiting({}, true), ::testing::ExitedWithCode(130), "interrupted");
}

/// Gets Ctrl-C, and works for a second of processor time with a paused guard.
void work_while_paused() {
    const InterruptGuard interrupt_guard;
    const LimitGuard guard({}, "assize serve", {});
    LimitGuard::set_paused(true);
    std::raise(SIGINT);
    for (const std::clock_t began = std::clock(); std::clock() - began < CLOCKS_PER_SEC;) {
    }
    std::_Exit(0);
}

TEST(LimitGuardDeathTest, lets_work_end_while_it_is_paused) {
    EXPECT_EXIT(work_while_paused(), ::testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace assize::scenarios
