#include "model/replication/replication_throttle.h"

#include <gtest/gtest.h>

namespace assize::model::replication {
namespace {

using namespace sim::literals;

sim::MonotonicInstant moment(sim::Duration time) {
    return sim::MonotonicInstant::at(time);
}

/// 1000 bytes a second, over ten windows of a second.
class ReplicationQuotaTest : public testing::Test {
protected:
    ReplicationQuotaTest() { quota.set_limit(1000); }
    ReplicationQuota quota{{.count = 10, .size = 1_s}};
};

TEST_F(ReplicationQuotaTest, is_not_exceeded_when_nothing_was_recorded) {
    EXPECT_FALSE(quota.is_exceeded(moment(0_s)));
}

TEST_F(ReplicationQuotaTest, counts_the_first_window_as_a_whole_one) {
    quota.record(moment(0_s), 1000);
    EXPECT_FALSE(quota.is_exceeded(moment(0_s))) << "1000 bytes a second are allowed";
    quota.record(moment(1_ms), 1);
    EXPECT_TRUE(quota.is_exceeded(moment(1_ms)));
}

TEST_F(ReplicationQuotaTest, falls_below_its_limit_as_time_passes) {
    quota.record(moment(0_s), 5000);
    EXPECT_TRUE(quota.is_exceeded(moment(4999_ms)));
    EXPECT_FALSE(quota.is_exceeded(moment(5_s)));
}

TEST_F(ReplicationQuotaTest, averages_over_its_windows) {
    for (int second = 0; second < 30; ++second) quota.record(moment(second * 1_s), 1000);
    EXPECT_FALSE(quota.is_exceeded(moment(30_s)));
    quota.record(moment(30_s), 3000);
    EXPECT_TRUE(quota.is_exceeded(moment(30_s)));
}

TEST_F(ReplicationQuotaTest, forgets_what_is_older_than_its_windows) {
    quota.record(moment(0_s), 1'000'000);
    EXPECT_TRUE(quota.is_exceeded(moment(9999_ms)));
    EXPECT_FALSE(quota.is_exceeded(moment(10_s)));
}

TEST_F(ReplicationQuotaTest, is_never_exceeded_without_a_limit) {
    quota.set_limit(std::nullopt);
    quota.record(moment(0_s), std::int64_t{1} << 60);
    EXPECT_FALSE(quota.is_exceeded(moment(0_s)));
}

}  // namespace
}  // namespace assize::model::replication
