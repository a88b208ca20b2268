#include "sim/clock.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/random.h"

namespace assize::sim {
namespace {

constexpr Instant kStart = Instant::origin();

TEST(HostClock, the_monotonic_clock_begins_at_zero_with_each_boot) {
    HostClock clock(ClockOptions{}, kStart + 5_s);
    EXPECT_EQ(clock.monotonic(kStart + 8_s).since_origin(), 3_s);
    clock.boot(kStart + 10_s);
    EXPECT_EQ(clock.monotonic(kStart + 11_s).since_origin(), 1_s);
}

TEST(HostClock, clocks_drift_apart) {
    HostClock fast({.monotonic_drift = Drift::parts_per_billion(100'000)}, kStart);
    EXPECT_EQ(fast.monotonic(kStart + 1'000_s).since_origin(), 1'000_s + 100_ms);
    HostClock slow({.monotonic_drift = Drift::parts_per_billion(-100'000)}, kStart);
    EXPECT_EQ(slow.monotonic(kStart + 1'000_s).since_origin(), 1'000_s - 100_ms);
}

TEST(HostClock, the_wall_clock_jumps_both_ways_and_the_monotonic_one_does_not) {
    HostClock clock({.wall_drift = Drift::parts_per_billion(1'000'000)}, kStart);
    EXPECT_EQ(clock.wall(kStart + 1_s), kWallEpoch + 1_s + 1_ms);
    clock.jump_wall(kStart + 1_s, -(3600_s));
    EXPECT_EQ(clock.wall(kStart + 1_s), kWallEpoch + 1_s + 1_ms - 3600_s);
    EXPECT_EQ(clock.monotonic(kStart + 1_s).since_origin(), 1_s);
    clock.jump_wall(kStart + 1_s, 7200_s);
    EXPECT_EQ(clock.wall(kStart + 1_s), kWallEpoch + 1_s + 1_ms + 3600_s);
}

TEST(HostClock, a_new_wall_drift_counts_from_now_on) {
    HostClock clock(ClockOptions{}, kStart);
    clock.set_wall_drift(kStart + 10_s, Drift::parts_per_billion(1'000'000));
    EXPECT_EQ(clock.wall(kStart + 10_s), kWallEpoch + 10_s);
    EXPECT_EQ(clock.wall(kStart + 11_s), kWallEpoch + 11_s + 1_ms);
}

RC_GTEST_PROP(HostClock, when_is_the_first_instant_that_shows_a_reading, (std::uint64_t seed)) {
    Random random(seed);
    const auto drift = Drift::parts_per_billion(random.between(-500'000'000, 500'000'000));
    const HostClock clock({.monotonic_drift = drift}, kStart + 3_s);
    const auto reading = MonotonicInstant::at(random.between(0_s, 100'000_s));
    const Instant at = clock.when(reading);
    RC_ASSERT(clock.monotonic(at) >= reading);
    RC_ASSERT(at == kStart + 3_s || clock.monotonic(at - 1_ns) < reading);
}

TEST(HostClock, never_stays_never) {
    const HostClock clock({.monotonic_drift = Drift::parts_per_billion(-5)}, kStart + 3_s);
    EXPECT_EQ(clock.when(MonotonicInstant::never()), Instant::never());
    EXPECT_EQ(clock.when(MonotonicInstant::never() - 1_ns), Instant::never());
}

}  // namespace
}  // namespace assize::sim
