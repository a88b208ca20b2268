#include "sim/stable_sort.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <functional>
#include <vector>

namespace assize::sim {
namespace {

RC_GTEST_PROP(StableSort, gives_the_order_of_the_standard_library, (std::vector<int> numbers)) {
    const auto coarse_key = [](int number) { return number % 4; };
    std::vector<int> expected = numbers;
    std::ranges::stable_sort(expected, std::greater(), coarse_key);
    sim::stable_sort(numbers, std::greater(), coarse_key);
    RC_ASSERT(numbers == expected);
}

}  // namespace
}  // namespace assize::sim
