#include "tests/bench/cluster_world.h"

#include <gtest/gtest.h>

#include "sim/native/os/machine_state.h"

namespace assize::bench {
namespace {

// The benchmark subtracts one figure from the other, and the result must not be negative.
TEST(ClusterWorld, the_memory_of_its_disks_is_a_part_of_the_resident_memory) {
    const std::int64_t before = os::resident_memory_bytes();
    ClusterWorld world(Writing::kBatched);
    constexpr std::int64_t kRecords = 300'000;
    world.write_and_read(kRecords);
    EXPECT_GT(world.memory_of_disks(), 0);
    EXPECT_LT(world.memory_of_disks(), os::resident_memory_bytes() - before);
}

}  // namespace
}  // namespace assize::bench
