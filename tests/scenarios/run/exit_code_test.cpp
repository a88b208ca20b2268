#include "scenarios/run/exit_code.h"

#include <gtest/gtest.h>

#include <array>

namespace assize::scenarios {
namespace {

TEST(ExitCodeTest, the_worse_code_wins_whether_it_comes_first_or_last) {
    using enum ExitCode;
    const std::array rising = {kHeld,     kUndecided, kBadInput,       kCannotWrite,
                               kViolated, kCrashed,   kNonDeterminism, kInternal};
    for (auto high = rising.begin(); high != rising.end(); ++high) {
        for (auto low = rising.begin(); low <= high; ++low) {
            EXPECT_EQ(worse_of(*low, *high), *high);
            EXPECT_EQ(worse_of(*high, *low), *high);
        }
    }
}

}  // namespace
}  // namespace assize::scenarios
