#include "sim/sentence.h"

#include <gtest/gtest.h>

namespace assize::sim {
namespace {

template <class Text>
concept Readable = requires(Text text) { text == "a"; } || requires(Text text) {
    std::string() != text;
} || requires(Text text) { text.find("a"); } || requires(Text text) { text.starts_with("a"); };

TEST(Sentence, can_be_extended_but_not_searched_or_compared) {
    static_assert(Readable<std::string> && !Readable<Sentence>);
    EXPECT_EQ(Sentence("a") + " and b", "a and b");
}

}  // namespace
}  // namespace assize::sim
