#include "tests/conformance/script.h"

#include <gtest/gtest.h>

#include "tests/conformance/player.h"

namespace assize::conformance {
namespace {

std::string error_of(const std::string& text) {
    const auto script = parse_script(text);
    if (!script) return std::to_string(script.error().line) + ": " + script.error().message;
    const auto played = play(*script);
    return played ? "no error"
                  : std::to_string(played.error().line) + ": " + played.error().message;
}

TEST(ConformanceScript, says_what_cluster_it_wants) {
    const auto script = parse_script(
        "# A title.\n# nodes: 3\n# node: num.partitions=2\n# feature: group.version=0\n\n"
        "{\"wait_ms\":5}\n");
    ASSERT_TRUE(script);
    EXPECT_EQ(script->cluster.nodes, 3);
    EXPECT_EQ(script->cluster.settings.at(0).value, "2");
    EXPECT_EQ(script->cluster.features.at(0).name, "group.version");
    EXPECT_EQ(script->steps.at(0).line, 6u);
}

TEST(ConformanceScript, names_the_line_and_what_was_expected) {
    EXPECT_EQ(error_of("# nodes: many\n"), "1: # nodes: expected 1 to 99");
    EXPECT_EQ(error_of("\n[]\n"), "2: expected a JSON object, or # and a comment");
    EXPECT_EQ(error_of(R"({"wait":1})"), "1: a step has no key wait");
    EXPECT_EQ(error_of(R"({"wait_ms":"1"})"),
              "1: wait_ms: expected a number of milliseconds, not \"1\"");
    EXPECT_EQ(error_of(R"({"ask":"Fetsch","v":1})"), "1: ask: Kafka has no API Fetsch");
    EXPECT_EQ(error_of(R"({"ask":"Fetch"})"), "1: expected v, the version of the request");
    EXPECT_EQ(error_of(R"({"ask":"Fetch","v":99})"),
              "1: v: expected a version of Fetch from 0 to 18, not 99");
    EXPECT_EQ(error_of(R"({"ask":"Fetch","v":12})"),
              "1: expected the answer of a real Kafka (a .transcript, not a .jsonl)");
    EXPECT_EQ(error_of(R"({"node":"burn 2"})"),
              "1: node: expected kill, term, stop, cont or up and a node, as in \"kill 2\", "
              "not \"burn 2\"");
}

TEST(ConformanceScript, that_asks_what_cannot_be_asked_is_at_fault_itself) {
    EXPECT_EQ(error_of(R"({"ask":"Fetch","v":12,"body":{"max":1},"answer":{}})"),
              "1: FetchRequest has no field max");
    EXPECT_EQ(error_of(R"({"answer_to":"a","answer":"none"})"),
              "1: answer_to: nothing was sent by that name");
    EXPECT_EQ(error_of(R"({"node":"kill 2"})"), "1: node: there is no such node");
}

std::vector<StepDifference> played(const std::string& text) {
    const auto result = play(*parse_script(text));
    EXPECT_TRUE(result) << (result ? "" : result.error().message);
    return result ? result->differences : std::vector<StepDifference>();
}

TEST(ConformancePlayer, sends_requests_and_waits_for_them_by_name) {
    const auto found =
        played(R"({"send":"ApiVersions","v":0,"as":"first"})"
               "\n"
               R"({"answer_to":"first","without":["apiKeys"],"answer":{"errorCode":1}})");
    ASSERT_EQ(found.size(), 1u);
    EXPECT_EQ(found[0].line, 2u);
    EXPECT_EQ(found[0].difference, (Difference{"/errorCode", "1", "0"}));
}

TEST(ConformancePlayer, tells_a_closed_connection_from_a_response_that_does_not_come) {
    EXPECT_TRUE(played(R"({"bytes":"fffffff0","answer":"closed"})").empty());
    EXPECT_TRUE(played(R"({"bytes":"00","within_ms":50,"answer":"none"})").empty());
}

TEST(ConformancePlayer, stops_and_kills_nodes_and_starts_them_again) {
    const std::string ask = R"("ask":"ApiVersions","v":0,"without":["apiKeys"],"answer":)";
    EXPECT_TRUE(played(R"({"node":"stop 1","within_ms":1000,)" + ask +
                       R"("none"})"
                       "\n"
                       R"({"node":"cont 1",)" +
                       ask +
                       R"({"errorCode":0}})"
                       "\n"
                       R"({"node":"kill 1",)" +
                       ask +
                       R"("closed"})"
                       "\n"
                       R"({"node":"up 1","on":"c2",)" +
                       ask + R"({"errorCode":0}})")
                    .empty());
}

}  // namespace
}  // namespace assize::conformance
