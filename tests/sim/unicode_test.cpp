#include "sim/unicode.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

TEST(Unicode, decodes_the_first_character_whatever_follows) {
    const Utf8Character first = first_character("\u2713\xff");
    EXPECT_TRUE(first.is_valid);
    EXPECT_EQ(first.code, U'\u2713');
    EXPECT_EQ(first.bytes, 3u);
}

TEST(Unicode, takes_one_byte_of_an_invalid_sequence) {
    for (const char* text : {"\xff", "\xc3", "\xc0\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80"}) {
        EXPECT_FALSE(is_utf8(text));
        EXPECT_FALSE(first_character(text).is_valid);
        EXPECT_EQ(first_character(text).bytes, 1u);
    }
}

TEST(Unicode, replaces_each_invalid_sequence_once) {
    EXPECT_EQ(replace_invalid_utf8("\xff \xed\xa0\x80 \u00e9 \xc3", '?'), "? ? \u00e9 ?");
}

TEST(Unicode, encodes_half_of_a_surrogate_pair_without_throwing) {
    std::string text;
    append_utf8(text, 0xD800);
    EXPECT_EQ(text, "\xed\xa0\x80");
}

TEST(Unicode, utf_16_has_surrogate_pairs_and_one_unit_for_an_invalid_byte) {
    EXPECT_EQ(to_utf16("a\U0001F600\xff"), u"a\U0001F600\u00ff");
}

}  // namespace
}  // namespace assize::sim
