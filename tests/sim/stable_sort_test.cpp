#include "sim/stable_sort.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <functional>
#include <list>
#include <vector>

namespace assize::sim {
namespace {

RC_GTEST_PROP(StableSort, gives_the_order_of_the_standard_library, (std::vector<int> numbers)) {
    const auto coarse_key = [](int number) { return number % 4; };
    std::list<int> expected(numbers.begin(), numbers.end());
    expected.sort([&](int a, int b) { return coarse_key(a) > coarse_key(b); });
    sim::stable_sort(numbers, std::greater(), coarse_key);
    RC_ASSERT(std::ranges::equal(numbers, expected));
}

TEST(StablePartition, keeps_the_order_of_both_parts) {
    std::vector numbers{5, 4, 1, 8, 3, 2};
    sim::stable_partition(numbers, [](int number) { return number % 2 == 0; });
    EXPECT_EQ(numbers, (std::vector{4, 8, 2, 5, 1, 3}));
}

}  // namespace
}  // namespace assize::sim
