#include "model/wire/topic_entry.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace assize::model::wire {
namespace {

struct ByTopic {
    std::string name;
    std::vector<int> partitions = {};
};

TEST(TopicEntry, is_appended_when_the_topic_changes) {
    std::vector<ByTopic> topics;
    topic_in(topics, "a", &ByTopic::name).partitions.push_back(0);
    topic_in(topics, "a", &ByTopic::name).partitions.push_back(1);
    topic_in(topics, "b", &ByTopic::name).partitions.push_back(0);
    ASSERT_EQ(topics.size(), 2u);
    EXPECT_EQ(topics[0].name, "a");
    EXPECT_EQ(topics[0].partitions, (std::vector{0, 1}));
    EXPECT_EQ(topics[1].name, "b");
    EXPECT_EQ(topics[1].partitions, std::vector{0});
}

}  // namespace
}  // namespace assize::model::wire
