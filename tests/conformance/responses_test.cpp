#include "tests/conformance/responses.h"

#include <gtest/gtest.h>

namespace assize::conformance {
namespace {

std::string reported(const char* json, const Bindings& bindings = {},
                     const std::set<std::string>& left_out = {}) {
    return to_line(comparable(Json::parse(json), bindings, left_out));
}

std::vector<Difference> compared(const char* expected, const char* actual) {
    return differences(Json::parse(expected), Json::parse(actual));
}

TEST(ConformanceResponses, what_differs_in_each_run_is_a_star) {
    EXPECT_EQ(reported(R"({"host":"a","errorMessage":null,"topicId":"AAAAAAAAAAAAAAAAAAAAAA"})"),
              R"({"host":"*","errorMessage":"*","topicId":"AAAAAAAAAAAAAAAAAAAAAA"})");
    EXPECT_EQ(
        reported(R"({"timestamp":1767225600000,"logAppendTimeMs":-1,"offset":1000000000000})"),
        R"({"timestamp":"*","logAppendTimeMs":-1,"offset":1000000000000})");
}

TEST(ConformanceResponses, bound_values_have_their_names_where_they_can_be_told) {
    Bindings bindings;
    bindings.bind("member", "member", "member-0001");
    bindings.bind("short", "short", "t");
    bindings.bind("producer", "producerId", 5);
    EXPECT_EQ(
        reported(R"({"leader":"member-0001","name":"t","producerId":5,"offset":5})", bindings),
        R"({"leader":"<member>","name":"t","producerId":"<producer>","offset":5})");
}

TEST(ConformanceResponses, lists_without_an_order_are_sorted_by_their_text) {
    EXPECT_EQ(reported(R"({"topics":[{"name":"b"},{"name":"a"}],"replicaNodes":[2,1]})"),
              R"({"topics":[{"name":"a"},{"name":"b"}],"replicaNodes":[2,1]})");
}

TEST(ConformanceResponses, fields_can_be_left_out_wherever_they_are) {
    EXPECT_EQ(reported(R"({"a":1,"topics":[{"a":2,"b":3}]})", {}, {"a"}),
              R"({"topics":[{"b":3}]})");
}

TEST(ConformanceDifferences, name_the_place_and_both_values) {
    EXPECT_EQ(
        compared(R"({"topics":[{"name":"a","errorCode":0}],"x":1})",
                 R"({"topics":[{"name":"a","errorCode":3}],"y":1})"),
        (std::vector<Difference>{
            {"/topics/0/errorCode", "0", "3"}, {"/x", "1", "nothing"}, {"/y", "nothing", "1"}}));
}

TEST(ConformanceDifferences, elements_without_an_order_are_compared_with_the_most_alike) {
    EXPECT_EQ(compared(R"({"topics":[{"name":"a","e":0},{"name":"b","e":0}]})",
                       R"({"topics":[{"name":"b","e":0}]})"),
              (std::vector<Difference>{{"/topics/0", R"({"name":"a","e":0})", "nothing"}}));
    EXPECT_EQ(compared(R"({"replicas":[1,2]})", R"({"replicas":[2,1]})").size(), 2u);
    EXPECT_TRUE(compared(R"({"topics":["a","b"]})", R"({"topics":["b","a"]})").empty());
}

}  // namespace
}  // namespace assize::conformance
