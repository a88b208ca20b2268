// The files that a hunt leaves: hunt.json and JUnit.

#include <gtest/gtest.h>

#include <string>

#include "scenarios/search/batch/results/junit.h"
#include "scenarios/search/hunt/hunt_json.h"

namespace assize::scenarios {
namespace {

HuntResult result_with(std::string summary) {
    return {.seed = 42,
            .runs = 100,
            .endings = {{"held", 99}, {"violated", 1}},
            .probes = {{"replication.two-leaders", 3}},
            .open = {{"undecided: order.key", {.runs = 2, .seed = 43, .why = "order.key: x"}}},
            .kinds = {{.failure = {.property = "order.key",
                                   .signature = "order.key-12345678",
                                   .summary = std::move(summary)},
                       .runs = 1,
                       .seeds = {57},
                       .trace_hash = 0xfedcba9876543210}},
            .trace_hash = 0xffffffffffffffff,
            .parts = {{.command = "assize hunt", .shard = {1, 4}, .runs = 100, .has_ended = true}},
            .violations = {{"order.key", 1}, {"order.partition", 0}}};
}

TEST(HuntJson, gives_the_same_result_again) {
    const std::string text = to_hunt_json(result_with("a \"b\" \\ \x01"), "1f3c9aa");
    const auto read = read_hunt_json(text, "hunt.json");
    ASSERT_TRUE(read) << read.error();
    EXPECT_EQ(to_hunt_json(*read, "1f3c9aa"), text);
}

TEST(HuntJson, is_rejected_with_the_name_of_the_file) {
    for (const char* text : {"", "{}", "[1]", R"({"schema":2})", R"({"schema":1,"seed":"x"})"}) {
        const auto read = read_hunt_json(text, "there/hunt.json");
        ASSERT_FALSE(read) << text;
        EXPECT_TRUE(read.error().starts_with("there/hunt.json")) << read.error();
    }
}

TEST(JUnit, has_a_test_for_each_exercised_guarantee) {
    const std::string xml = to_junit(result_with("x"), "1f3c9aa", "");
    EXPECT_NE(xml.find(R"(tests="5" failures="1" errors="0" skipped="1")"), std::string::npos);
    EXPECT_NE(xml.find(R"(<failure message="x" type="order.key-12345678">)"), std::string::npos);
    EXPECT_NE(xml.find(R"(<property name="seed" value="0x2a" />)"), std::string::npos);
}

TEST(JUnit, does_not_pass_a_guarantee_whose_violations_are_accepted) {
    HuntResult result = result_with("x");
    result.kinds.clear();
    EXPECT_NE(to_junit(result, "1f3c9aa", "").find("<skipped message=\"violated in 1 run, which"),
              std::string::npos);
}

TEST(JUnit, has_a_skipped_test_for_undecided_runs) {
    const std::string xml = to_junit(result_with("x"), "1f3c9aa", "");
    EXPECT_NE(xml.find(R"(name="undecided: order.key">)"), std::string::npos);
    EXPECT_NE(
        xml.find(R"(<skipped message="2 of 100 runs could not be fully checked">order.key: x<)"),
        std::string::npos);
}

TEST(JUnit, skips_what_has_not_failed_while_the_hunt_runs) {
    const std::string xml = to_junit(result_with("x"), "1f3c9aa", "the hunt has not ended");
    EXPECT_NE(xml.find(R"(tests="6" failures="1" errors="1" skipped="4")"), std::string::npos);
}

TEST(JUnit, has_only_characters_of_xml) {
    const auto message = [](std::string summary) {
        const std::string xml = to_junit(result_with(std::move(summary)), "1f3c9aa", "");
        const std::size_t begin = xml.find("<failure message=\"") + 18;
        return xml.substr(begin, xml.find('"', begin) - begin);
    };
    EXPECT_EQ(message("a<b>&\"c\""), "a&lt;b>&amp;&quot;c&quot;");
    EXPECT_EQ(message("\x1b[1m \x01"), "?[1m ?");
    EXPECT_EQ(message("\u00e9 \u2713 \U0001F600"), "\u00e9 \u2713 \U0001F600");
    EXPECT_EQ(message("\xff \xc3"), "? ?") << "no UTF-8";
    EXPECT_EQ(message("\xed\xa0\x80"), "?") << "half of a surrogate pair";
    EXPECT_EQ(message("\xef\xbf\xbf"), "?") << "U+FFFF";
}

}  // namespace
}  // namespace assize::scenarios
