#include "scenarios/search/batch/shard.h"

#include <gtest/gtest.h>

#include <cstdlib>

namespace assize::scenarios {
namespace {

TEST(Shard, is_read_whether_parts_are_numbered_from_zero_or_one) {
    EXPECT_EQ(parse_shard("0/4"), (Shard{.index = 0, .count = 4}));
    EXPECT_EQ(parse_shard("3/4"), (Shard{.index = 3, .count = 4}));
    EXPECT_EQ(parse_shard("4/4"), (Shard{.index = 0, .count = 4}));
    for (const char* text : {"", "4", "5/4", "1/0", "a/4", "1/4x", "-1/4"}) {
        EXPECT_EQ(parse_shard(text), std::nullopt) << text;
    }
}

TEST(Shard, is_taken_from_the_environment) {
    const auto shard_with = [](const char* index, const char* count) {
        setenv(index, "2", 1);
        if (count) setenv(count, "8", 1);
        const auto shard = shard_of_environment();
        unsetenv(index);
        if (count) unsetenv(count);
        return shard;
    };
    const Shard expected{.index = 2, .count = 8};
    EXPECT_EQ(shard_with("GTEST_SHARD_INDEX", "GTEST_TOTAL_SHARDS"), expected);
    EXPECT_EQ(shard_with("OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE"), expected);
    EXPECT_EQ(shard_with("SLURM_PROCID", "SLURM_NTASKS"), expected);
    EXPECT_EQ(shard_with("JOB_COMPLETION_INDEX", "JOB_COMPLETIONS"), expected);
    EXPECT_EQ(shard_with("JOB_COMPLETION_INDEX", nullptr)->index, 2U);
}

}  // namespace
}  // namespace assize::scenarios
