#include "sim/containers.h"

#include <gtest/gtest.h>

#include <map>
#include <utility>

namespace assize::sim {
namespace {

struct NamedSize {
    std::string_view name;
    int size;
};

TEST(Containers, a_missing_key_gives_the_result_that_the_caller_chose) {
    const std::map<int, std::string> names{{1, "one"}};
    EXPECT_EQ(lookup(names, 2), nullptr);
    EXPECT_EQ(optional_at(names, 2), std::nullopt);
    EXPECT_EQ(value_or(names, 2, "other"), "other");
    EXPECT_EQ(value_or_empty(names, 2), "");
}

TEST(Containers, a_present_key_gives_its_value) {
    std::map<std::pair<int, int>, std::string> names{{{1, 2}, "one"}};
    *lookup(names, {1, 2}) += "!";
    EXPECT_EQ(optional_at(names, {1, 2}), "one!");
    EXPECT_EQ(value_or(names, {1, 2}, "other"), "one!");
    EXPECT_EQ(&value_or_empty(names, {1, 2}), &names.begin()->second);
}

TEST(Containers, an_entry_is_added_once_for_each_name) {
    std::map<std::string, int, std::less<>> counts;
    for (const std::string_view name : {"b", "a", "b"}) entry_named(counts, name) += 1;
    EXPECT_EQ(keys_of(counts), (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(counts["b"], 2);
}

TEST(Containers, a_search_finds_the_first_match) {
    const NamedSize all[] = {{"a", 1}, {"b", 2}, {"b", 3}};
    EXPECT_EQ(find_by(all, "b", &NamedSize::name), &all[1]);
    EXPECT_EQ(find_by(all, "c", &NamedSize::name), nullptr);
    EXPECT_EQ(find_where(all, [](const NamedSize& each) { return each.size > 1; }), &all[1]);
    const auto names = collect<std::string>(all, &NamedSize::name);
    EXPECT_EQ(names, (std::vector<std::string>{"a", "b", "b"}));
    EXPECT_TRUE(contains(names, "b"));
    EXPECT_FALSE(contains(names, "c"));
}

}  // namespace
}  // namespace assize::sim
