#include "sim/spelling.h"

#include <gtest/gtest.h>

#include <string>

namespace assize::sim {
namespace {

constexpr std::string_view kWords[]{"key", "value", "values", "poll"};

TEST(Spelling, an_insertion_deletion_replacement_or_swap_is_one_edit) {
    for (const char* word : {"polll", "pol", "pall", "ploll", "opll", "plol"}) {
        EXPECT_EQ(one_edit_from(word, kWords), "poll") << word;
    }
    EXPECT_FALSE(one_edit_from("poll", kWords));
    EXPECT_FALSE(one_edit_from("pa11", kWords));
    EXPECT_FALSE(one_edit_from("kex", kWords)) << "too short";
}

TEST(Spelling, finds_the_closest_word_within_the_limit) {
    EXPECT_EQ(most_similar("valeus", kWords, 3).value().word, "values");
    EXPECT_EQ(most_similar("vlaeu", kWords, 2).value().edits, 2u);
    EXPECT_FALSE(most_similar("vlaeu", kWords, 1));
    EXPECT_TRUE(most_similar(std::string(200, 'x'), kWords, 1000));
    EXPECT_FALSE(most_similar(std::string(201, 'x'), kWords, 1000));
}

}  // namespace
}  // namespace assize::sim
