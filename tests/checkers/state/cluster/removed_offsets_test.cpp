#include "checkers/state/cluster/removed_offsets.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <set>

namespace assize::checkers {
namespace {

RC_GTEST_PROP(RemovedOffsets, contains_what_was_added_and_not_cut_off, ()) {
    constexpr std::int64_t kLimit = 40;
    const auto any_offset = rc::gen::resize(100, rc::gen::inRange<std::int64_t>(0, kLimit));
    RemovedOffsets removed;
    std::set<std::int64_t> expected;
    for (int step = 0; step < 12; ++step) {
        const std::int64_t begin = *any_offset;
        const std::int64_t end = begin + *any_offset / 5;
        if (step % 4 == 3) {
            removed.cut_end(begin);
            expected.erase(expected.lower_bound(begin), expected.end());
        } else {
            removed.add(begin, end);
            for (std::int64_t offset = begin; offset < end; ++offset) expected.insert(offset);
        }
        for (std::int64_t offset = 0; offset < 2 * kLimit; ++offset) {
            RC_ASSERT(removed.contains(offset) == expected.contains(offset));
        }
    }
}

TEST(RemovedOffsets, logs_may_differ_at_removed_offsets_and_nowhere_else) {
    EpochRuns leader, follower;
    leader.append(0, 10, 2);
    follower.append(0, 6, 1);
    follower.append(6, 10, 2);
    RemovedOffsets removed;
    EXPECT_EQ(removed.first_missing(leader, follower, 0, 10), 0);
    removed.add(0, 5);
    EXPECT_EQ(removed.first_missing(leader, follower, 0, 10), 5);
    removed.add(5, 6);
    EXPECT_EQ(removed.first_missing(leader, follower, 0, 10), std::nullopt);
}

}  // namespace
}  // namespace assize::checkers
