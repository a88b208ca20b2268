#include "model/wire/bytes.h"

#include <gtest/gtest.h>

namespace assize::model::wire {
namespace {

TEST(Bytes, a_slice_shares_the_buffer_and_keeps_it_alive) {
    Bytes slice;
    {
        const Bytes whole = Bytes::copy_of("records of a batch");
        slice = whole.slice(8, 2);
        EXPECT_EQ(slice.data(), whole.data() + 8);
    }
    EXPECT_EQ(slice.text(), "of");
    EXPECT_EQ(slice.slice(1).text(), "f");
}

TEST(Bytes, are_equal_wherever_they_lie) {
    EXPECT_EQ(Bytes::copy_of("a b a").slice(0, 1), Bytes::copy_of("a b a").slice(4, 1));
    EXPECT_NE(Bytes::copy_of("a"), Bytes::copy_of("b"));
    EXPECT_NE(Bytes::copy_of("a"), Bytes::copy_of("ab"));
    EXPECT_EQ(Bytes(), Bytes::copy_of(""));
}

TEST(BytesDeathTest, a_slice_outside_is_a_bug) {
    const Bytes bytes = Bytes::copy_of("four");
    EXPECT_DEATH(static_cast<void>(bytes.slice(3, 2)), "a slice lies within its bytes");
    EXPECT_DEATH(static_cast<void>(bytes.slice(5)), "a slice lies within its bytes");
}

TEST(Bytes, to_hex_writes_two_digits_a_byte) {
    EXPECT_EQ(to_hex(Bytes::copy_of("\x01\xfeZ").span()), "01fe5a");
    EXPECT_EQ(to_hex({}), "");
}

}  // namespace
}  // namespace assize::model::wire
