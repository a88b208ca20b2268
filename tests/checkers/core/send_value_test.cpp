#include "checkers/core/send_value.h"

#include <gtest/gtest.h>

namespace assize::checkers {
namespace {

TEST(SendValue, has_the_number_after_the_last_slash) {
    EXPECT_EQ(parse_send_value("a/b/41")->producer, "a/b");
    EXPECT_EQ(parse_send_value("a/b/41")->number, 41u);
    EXPECT_EQ(parse_send_value("a/0")->number, 0u);
    EXPECT_EQ(parse_send_value("a/4294967294")->number, 4'294'967'294u);
}

TEST(SendValue, any_other_spelling_of_a_number_is_no_send) {
    for (const char* text : {"", "41", "a/", "a/041", "a/-1", "a/+1", "a/41x", "a/ 41",
                             "a/4294967295", "a/18446744073709551657"}) {
        EXPECT_FALSE(parse_send_value(text)) << text;
    }
}

}  // namespace
}  // namespace assize::checkers
