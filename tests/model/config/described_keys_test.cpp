#include "model/config/described_keys.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace assize::model::config {
namespace {

// "5000 from 2: log.retention.ms=5000 from 2, log.retention.hours=168 from 5"
std::string reported(const std::vector<DescribedKey>& keys, std::string_view name) {
    const auto key = std::ranges::find(keys, name, &DescribedKey::name);
    if (key == keys.end()) return "not listed";
    const auto number = [](Source source) { return std::to_string(static_cast<int>(source)); };
    std::string text = key->value.value_or("null") + " from " + number(key->source);
    std::string_view separator = ": ";
    for (const DescribedKey::Synonym& each : key->synonyms) {
        text += std::string(separator) + std::string(each.name) + "=" +
                each.value.value_or("null") + " from " + number(each.source);
        separator = ", ";
    }
    return text;
}

const Settings kUnset;

TEST(DescribedKeysTest, a_broker_has_its_own_value_before_that_of_all_and_that_of_its_file) {
    const Settings own = {{"message.max.bytes", "3000"}};
    const Settings all = {{"message.max.bytes", "2000"}, {"log.retention.ms", "5000"}};
    const Settings file = {{"message.max.bytes", "1000"}};
    const auto keys = describe_broker({own, all, file});
    EXPECT_EQ(reported(keys, "message.max.bytes"),
              "3000 from 2: message.max.bytes=3000 from 2, message.max.bytes=2000 from 3, "
              "message.max.bytes=1000 from 4, message.max.bytes=1048588 from 5");
    EXPECT_EQ(reported(keys, "log.retention.ms"),
              "5000 from 3: log.retention.ms=5000 from 3, log.retention.hours=168 from 5");
    EXPECT_EQ(reported(keys, "log.retention.minutes"), "null from 5");
    EXPECT_EQ(reported(keys, "log.retention.hours"), "168 from 5: log.retention.hours=168 from 5");
    EXPECT_EQ(reported(describe_all_brokers(all), "log.retention.ms"),
              "5000 from 3: log.retention.ms=5000 from 3");
}

TEST(DescribedKeysTest, the_value_of_an_unknown_key_and_of_a_password_is_secret) {
    const Settings file = {{"super.users", "User:root"}, {"ssl.key.password", "hidden"}};
    const auto keys = describe_broker({kUnset, kUnset, file});
    EXPECT_EQ(reported(keys, "super.users"), "null from 4: super.users=null from 4");
    EXPECT_EQ(reported(keys, "ssl.key.password"), "null from 4: ssl.key.password=null from 4");
}

TEST(DescribedKeysTest, internal_keys_are_listed_only_where_they_are_set) {
    EXPECT_EQ(reported(describe_topic(kUnset, {kUnset, kUnset, kUnset}), "internal.segment.bytes"),
              "not listed");
    EXPECT_EQ(
        reported(describe_topic({{"internal.segment.bytes", "100"}}, {kUnset, kUnset, kUnset}),
                 "internal.segment.bytes"),
        "100 from 1: internal.segment.bytes=100 from 1");
}

TEST(DescribedKeysTest, a_topic_inherits_from_its_broker_in_its_own_unit) {
    const Settings file = {{"log.retention.hours", "2"}};
    const Settings own = {{"segment.ms", " 7 "}};
    const auto keys = describe_topic(own, {kUnset, kUnset, file});
    EXPECT_EQ(reported(keys, "retention.ms"), "7200000 from 5");
    EXPECT_EQ(reported(keys, "segment.ms"), "7 from 1: segment.ms=7 from 1");
    EXPECT_EQ(reported(keys, "segment.bytes"),
              "1073741824 from 5: log.segment.bytes=1073741824 from 5");
    EXPECT_EQ(
        reported(describe_new_topic(own, {kUnset, kUnset, file}), "retention.ms").substr(0, 14),
        "7200000 from 4");
}

TEST(DescribedKeysTest, a_group_inherits_from_its_broker_where_that_has_the_key) {
    const Settings own = {{"consumer.session.timeout.ms", "50000"}};
    const auto keys = describe_group(own, {kUnset, kUnset, kUnset});
    EXPECT_EQ(reported(keys, "consumer.session.timeout.ms"),
              "50000 from 8: consumer.session.timeout.ms=50000 from 8, "
              "group.consumer.session.timeout.ms=45000 from 5");
    EXPECT_EQ(reported(keys, "share.auto.offset.reset"),
              "latest from 5: share.auto.offset.reset=latest from 5");
}

}  // namespace
}  // namespace assize::model::config
