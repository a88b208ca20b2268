#include "sim/unicode.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

TEST(Unicode, DecodesTheFirstCharacterWhateverFollows) {
    const Utf8Character first = first_character("\u2713\xff");
    EXPECT_TRUE(first.is_valid);
    EXPECT_EQ(first.code, U'\u2713');
    EXPECT_EQ(first.bytes, 3u);
}

TEST(Unicode, TakesOneByteOfAnInvalidSequence) {
    for (const char* text : {"\xff", "\xc3", "\xc0\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80"}) {
        EXPECT_FALSE(is_utf8(text));
        EXPECT_FALSE(first_character(text).is_valid);
        EXPECT_EQ(first_character(text).bytes, 1u);
    }
}

TEST(Unicode, ReplacesEachInvalidSequenceOnce) {
    EXPECT_EQ(replace_invalid_utf8("\xff \xed\xa0\x80 \u00e9 \xc3", '?'), "? ? \u00e9 ?");
}

TEST(Unicode, EncodesHalfOfASurrogatePairWithoutThrowing) {
    std::string text;
    append_utf8(text, 0xD800);
    EXPECT_EQ(text, "\xed\xa0\x80");
}

TEST(Unicode, Utf16HasSurrogatePairsAndOneUnitForAnInvalidByte) {
    EXPECT_EQ(to_utf16("a\U0001F600\xff"), u"a\U0001F600\u00ff");
}

}  // namespace
}  // namespace assize::sim
