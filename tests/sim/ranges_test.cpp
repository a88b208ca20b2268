#include "sim/ranges.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

TEST(Ranges, adding_returns_the_new_parts_and_joins_neighbours) {
    using Parts = std::vector<Ranges::Range>;
    Ranges ranges;
    EXPECT_EQ(ranges.add({2, 4}), (Parts{{2, 4}}));
    EXPECT_EQ(ranges.add({6, 8}), (Parts{{6, 8}}));
    EXPECT_EQ(ranges.add({2, 3}), Parts{});
    EXPECT_FALSE(ranges.touches({4, 6}));
    EXPECT_EQ(ranges.add({0, 9}), (Parts{{0, 2}, {4, 6}, {8, 9}}));
    EXPECT_EQ(ranges.within({-5, 50}), (Parts{{0, 9}}));
}

TEST(Ranges, a_difference_keeps_the_gaps) {
    Ranges all, some;
    all.add({0, 20});
    for (const std::int64_t begin : {6, 2, 4, 12, 19}) some.add({begin, begin + 2});
    using Ends = std::map<std::int64_t, std::int64_t>;
    EXPECT_EQ(some.ends(), (Ends{{2, 8}, {12, 14}, {19, 21}}));
    EXPECT_EQ(all.without(some).ends(), (Ends{{0, 2}, {8, 12}, {14, 19}}));
    EXPECT_EQ(some.without(all).count(), 1);
}

}  // namespace
}  // namespace assize::sim
