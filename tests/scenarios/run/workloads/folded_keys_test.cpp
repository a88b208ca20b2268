#include "scenarios/run/workloads/pipeline/folded_keys.h"

#include <gtest/gtest.h>

#include <string>

namespace assize::scenarios {
namespace {

using model::Offset;
using model::TopicPartition;

const TopicPartition kPartition{"orders", 0};

std::string fold(FoldedKeys& keys, std::int64_t offset, const std::string& identity,
                 const std::string& key = "k1") {
    return keys.fold(
        {.partition = kPartition, .offset = Offset(offset), .key = key, .identity = identity});
}

TEST(FoldedKeys, name_the_input_and_count_those_of_its_key) {
    FoldedKeys keys;
    // FNV-1a of "producer-1/0", and of that digest followed by "producer-1/4".
    EXPECT_EQ(fold(keys, 5, "producer-1/0"), "orders-0@5/1/8294b559b5744f92");
    EXPECT_EQ(fold(keys, 9, "producer-1/4"), "orders-0@9/2/1771545eab1aa051");
    EXPECT_TRUE(fold(keys, 10, "producer-1/5", "k2").starts_with("orders-0@10/1/"));
}

TEST(FoldedKeys, depend_on_the_order_of_the_inputs) {
    FoldedKeys one;
    FoldedKeys other;
    fold(one, 1, "a");
    fold(other, 1, "b");
    EXPECT_NE(fold(one, 2, "b"), fold(other, 2, "a"));
}

TEST(FoldedKeys, revert_what_an_aborted_transaction_changed) {
    FoldedKeys keys;
    fold(keys, 1, "a");
    keys.commit();
    const std::string second = fold(keys, 2, "b");
    keys.abort();
    EXPECT_EQ(fold(keys, 2, "b"), second);
}

TEST(FoldedKeys, are_restored_from_the_last_output_of_each_key) {
    FoldedKeys before;
    const std::string first = fold(before, 1, "a");
    const std::string second = fold(before, 2, "b");
    FoldedKeys after;
    after.restore({kPartition}, "k1", first);
    after.restore({kPartition}, "k1", second);
    after.restore({kPartition}, "k1", first);
    after.restore({kPartition}, "k1", "no output");
    after.restore({{"orders", 1}}, "k1", "orders-0@7/7/0000000000000000");
    EXPECT_EQ(fold(after, 3, "c"), fold(before, 3, "c"));
}

TEST(FoldedKeys, are_forgotten_with_their_partition) {
    FoldedKeys keys;
    const std::string first = fold(keys, 1, "a");
    keys.commit();
    keys.forget({{"orders", 1}});
    EXPECT_NE(fold(keys, 1, "a"), first);
    keys.abort();
    keys.forget({kPartition});
    EXPECT_EQ(fold(keys, 1, "a"), first);
}

}  // namespace
}  // namespace assize::scenarios
