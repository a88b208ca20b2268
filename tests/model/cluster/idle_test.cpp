#include <gtest/gtest.h>
#include <malloc.h>

#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

/// Returns the bytes by which the heap grows in ten minutes without clients.
std::int64_t idle_growth_of(const ClusterConfig& config) {
    const auto heap = [] {
        return static_cast<std::int64_t>(mallinfo2().uordblks + mallinfo2().hblkhd);
    };
    ClusterWorld world(config, 1, ClusterWorld::Checks::kNone);
    EXPECT_TRUE(world.start());
    world.sim().run_for(60_s);
    const std::int64_t before = heap();
    world.sim().run_for(600_s);
    return heap() - before;
}

TEST(IdleCluster, a_node_that_is_only_a_controller_keeps_no_steps_for_a_broker) {
    // Only the copies of the metadata log may grow, of which one cluster has four, and one three.
    EXPECT_LE(idle_growth_of(ClusterConfig::separate(1, 3)),
              2 * idle_growth_of(ClusterConfig::combined(3)));
}

}  // namespace
}  // namespace assize::model
