#include "sim/busy_period.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

using namespace literals;

/// Adds pieces of work of 10 ms, one in each `interval`. Returns the start that was reported first.
std::optional<Instant> add_work(BusyPeriod& period, Duration from, Duration length,
                                Duration interval) {
    for (Duration at = from; at < from + length; at += interval) {
        if (const auto since = period.add(10_ms, Instant::origin() + at + 10_ms)) return since;
    }
    return std::nullopt;
}

TEST(BusyPeriod, a_burst_is_reported_whatever_came_before_it) {
    for (const Duration light : {0_s, 1_s, 5_s, 10_s, 19_s, 33_s}) {
        BusyPeriod period;
        EXPECT_FALSE(add_work(period, 0_s, light, 100_ms));
        const auto since = add_work(period, light, 2100_ms, 10_ms);
        ASSERT_TRUE(since) << whole_ms(light);
        EXPECT_LE(since->since_origin(), light);
        EXPECT_GE(since->since_origin(), light - 250_ms);
    }
}

TEST(BusyPeriod, a_resource_is_saturated_from_nine_tenths_on) {
    BusyPeriod below, above;
    EXPECT_FALSE(add_work(below, 0_s, 60_s, 12_ms));
    EXPECT_EQ(add_work(above, 0_s, 60_s, 11_ms), Instant::origin());
}

}  // namespace
}  // namespace assize::sim
