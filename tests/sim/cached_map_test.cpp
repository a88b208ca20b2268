#include "sim/cached_map.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "sim/containers.h"
#include "sim/random.h"

namespace assize::sim {
namespace {

CachedMap<std::string, int> numbers_by_name(int count) {
    CachedMap<std::string, int> numbers;
    for (int i = 0; i < count; ++i) numbers[std::to_string(i)] = i;
    for (int i = 0; i < count; ++i) EXPECT_EQ(value_or(numbers, std::to_string(i), -1), i);
    return numbers;
}

TEST(CachedMap, it_agrees_with_a_plain_map_while_it_grows_and_shrinks) {
    using Key = std::pair<std::string, int>;
    CachedMap<Key, int> cached;
    std::map<Key, int> plain;
    Random random(1);
    for (int step = 0; step < 20'000; ++step) {
        const Key key{std::to_string(random.below(10)), static_cast<int>(random.below(10))};
        const std::uint64_t share_of_erasures = step / 2'000 % 2 == 0 ? 20 : 99;
        ASSERT_EQ(value_or(cached, key, -1), value_or(plain, key, -1)) << step;
        if (random.below(100) < share_of_erasures) {
            ASSERT_EQ(cached.erase(key), plain.erase(key)) << step;
        } else {
            cached[key] = plain[key] = step;
        }
    }
    EXPECT_TRUE(std::ranges::equal(cached, plain));
}

TEST(CachedMap, a_copy_finds_its_own_entries) {
    const CachedMap<std::string, int> original = numbers_by_name(20);
    CachedMap<std::string, int> assigned = numbers_by_name(30);
    assigned = original;
    assigned["7"] = -7;
    EXPECT_EQ(original.find("7")->second, 7);
    EXPECT_FALSE(assigned.contains("25"));
}

TEST(CachedMap, an_entry_that_was_taken_out_is_not_found) {
    CachedMap<std::string, int> numbers = numbers_by_name(20);
    const auto node = numbers.extract(numbers.find(std::string_view("7")));
    EXPECT_FALSE(numbers.contains("7"));
    numbers.erase_if([](const auto& each) { return each.second % 2 == 0; });
    for (int i = 0; i < 20; ++i)
        EXPECT_EQ(numbers.contains(std::to_string(i)), i % 2 == 1 && i != 7) << i;
}

}  // namespace
}  // namespace assize::sim
