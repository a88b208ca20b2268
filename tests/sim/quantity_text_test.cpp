#include "sim/quantity_text.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

TEST(QuantityText, whole_milliseconds_are_exact) {
    EXPECT_EQ(to_words(0_s), "0s");
    EXPECT_EQ(to_words(20_s), "20s");
    EXPECT_EQ(to_words(300_ms), "300ms");
    EXPECT_EQ(to_words(-1500_ms), "-1.5s");
    EXPECT_EQ(to_words(1250_ms), "1250ms");
    EXPECT_EQ(to_words(7200_s), "2 hours");
}

TEST(QuantityText, a_measured_duration_has_three_decimals_of_its_largest_unit) {
    EXPECT_EQ(to_words(20'159'001'232_ns), "20.159s");
    EXPECT_EQ(to_words(2'999'999'999_ns), "2.999s");
    EXPECT_EQ(to_words(10'000'000'001_ns), "10s");
    EXPECT_EQ(to_words(1500_us), "1.5ms");
    EXPECT_EQ(to_words(20_us), "20us");
    EXPECT_EQ(to_words(100_ns), "100ns");
}

TEST(QuantityText, a_chance_is_a_percentage) {
    EXPECT_EQ(to_words(Chance::per_million(250'000)), "25%");
    EXPECT_EQ(to_words(Chance::per_million(1)), "0.0001%");
    EXPECT_EQ(to_words(Chance::always()), "100%");
    EXPECT_EQ(to_words(Chance::never()), "0%");
}

}  // namespace
}  // namespace assize::sim
