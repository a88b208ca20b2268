#include "scenarios/tools/inspect/aligned_runs.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace assize::scenarios {
namespace {

/// Returns an event for each letter, numbered from `first`.
std::vector<DescribedEvent> events(const std::string& letters, std::size_t first = 0) {
    std::vector<DescribedEvent> events;
    for (const char letter : letters) events.push_back({first++, "broker-1", {letter}});
    return events;
}

/// Returns a row for each letter: "a" in both, "-b" only in the first, "+c" only in the second.
std::string rows_of(const std::string& one, const std::string& other) {
    std::string rows;
    for (const AlignedRow& row : aligned(events(one), events(other, 10))) {
        if (!row.other) rows += '-';
        if (!row.one) rows += '+';
        rows += row.event().what;
    }
    return rows;
}

TEST(TwoRunsSideBySide, share_a_row_for_each_event_that_both_have) {
    EXPECT_EQ(rows_of("abc", "abc"), "abc");
    EXPECT_EQ(rows_of("abxc", "abyc"), "ab-x+yc");
    EXPECT_EQ(rows_of("", "ab"), "+a+b");
    EXPECT_EQ(rows_of("ab", ""), "-a-b");
}

TEST(TwoRunsSideBySide, share_as_many_rows_as_possible) {
    EXPECT_EQ(rows_of("xabc", "abcx"), "-xabc+x");
}

TEST(TwoRunsSideBySide, do_not_mix_up_equal_words_of_two_processes) {
    const std::vector<AlignedRow> rows =
        aligned({{1, "broker-1", "crashed"}}, {{2, "broker-2", "crashed"}});
    ASSERT_EQ(rows.size(), 2u);
    EXPECT_EQ(rows[0].event().who, "broker-1");
    EXPECT_EQ(rows[1].event().who, "broker-2");
}

}  // namespace
}  // namespace assize::scenarios
