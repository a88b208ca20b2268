// The same seed produces the same trace: for a hundred random small simulations, each run twice in
// this process. tests/determinism/ compares processes, builds and compilers.

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <set>

#include "tests/determinism/small_world.h"

namespace assize {
namespace {

RC_GTEST_PROP(Worlds, the_same_seed_gives_the_same_trace, (std::uint64_t seed)) {
    RC_ASSERT(run_small_world(seed) == run_small_world(seed));
}

TEST(Worlds, different_seeds_give_different_traces) {
    std::set<std::uint64_t> hashes;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        hashes.insert(run_small_world(seed).trace_hash);
    EXPECT_EQ(hashes.size(), 20u);
}

TEST(Worlds, small_worlds_are_not_quiet) {
    std::uint64_t events = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) events += run_small_world(seed).events;
    EXPECT_GT(events, 20u * 200u);
}

}  // namespace
}  // namespace assize
