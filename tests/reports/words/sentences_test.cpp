#include "reports/words/sentences.h"

#include <gtest/gtest.h>

namespace assize::reports {
namespace {

TEST(Sentences, names_and_settings_keep_their_case) {
    EXPECT_EQ(as_sentence("the leader crashed"), "The leader crashed.");
    EXPECT_EQ(as_sentence("broker-1 crashed."), "broker-1 crashed.");
    EXPECT_EQ(as_sentence("acks=1 allows it"), "acks=1 allows it.");
    EXPECT_EQ(as_sentence(""), "");
}

TEST(Sentences, lists_counts_and_offsets_are_written_out) {
    EXPECT_EQ(listed({"a", "b", "c"}), "a, b and c");
    EXPECT_EQ(count_of(1, "record") + ", " + count_of(1274, "record"), "1 record, 1,274 records");
    EXPECT_EQ(offsets_in_words(41, 42) + ", " + offsets_in_words(41, 44),
              "offset 41, offsets 41 to 43");
}

TEST(Sentences, a_pattern_matches_the_whole_text) {
    const auto matches = match_pattern("cut {*} | {*}", "cut {a b} | {c}");
    ASSERT_TRUE(matches);
    EXPECT_EQ(with_matches("$2 from $1, $3$", *matches), "c from a b, $3$");
    EXPECT_FALSE(match_pattern("cut {*}", "cut {a} now"));
}

}  // namespace
}  // namespace assize::reports
