#include "model/config/key_text.h"

#include <gtest/gtest.h>

namespace assize::model::config {
namespace {

std::string text_of(Scope scope, std::string_view key, std::string_view text) {
    return canonical_text(*find_key(scope, key), text).value_or("refused");
}

// Expected results of a running Kafka 4.4: tests/conformance/admin/odd_topic_values.transcript.
TEST(KeyTextTest, values_read_as_kafka_reads_them) {
    const auto topic = [](std::string_view key, std::string_view text) {
        return text_of(Scope::kTopic, key, text);
    };
    EXPECT_EQ(topic("retention.ms", " 5 "), "5");
    EXPECT_EQ(topic("retention.ms", "+5"), "5");
    EXPECT_EQ(topic("retention.ms", ""), "refused");
    EXPECT_EQ(topic("retention.ms", "5.0"), "refused");
    EXPECT_EQ(topic("retention.ms", "-2"), "refused");
    EXPECT_EQ(topic("retention.ms", "9223372036854775808"), "refused");
    EXPECT_EQ(topic("retention.bytes", "-7"), "-7");
    EXPECT_EQ(topic("segment.bytes", "1048575"), "refused");
    EXPECT_EQ(topic("segment.bytes", "2147483648"), "refused");
    EXPECT_EQ(topic("internal.segment.bytes", "100"), "100");
    EXPECT_EQ(topic("cleanup.policy", "compact, delete"), "compact,delete");
    EXPECT_EQ(topic("cleanup.policy", ""), "");
    EXPECT_EQ(topic("cleanup.policy", "compact,"), "refused");
    EXPECT_EQ(topic("cleanup.policy", "Delete"), "refused");
    EXPECT_EQ(topic("compression.type", "none"), "refused");
    EXPECT_EQ(topic("compression.type", "uncompressed"), "uncompressed");
    EXPECT_EQ(topic("compression.gzip.level", "0"), "refused");
    EXPECT_EQ(topic("compression.gzip.level", "-1"), "-1");
    EXPECT_EQ(topic("min.cleanable.dirty.ratio", ".25"), "0.25");
    EXPECT_EQ(topic("min.cleanable.dirty.ratio", "5e-1"), "0.5");
    EXPECT_EQ(topic("min.cleanable.dirty.ratio", "1.1"), "refused");
    EXPECT_EQ(topic("preallocate", " TRUE"), "true");
    EXPECT_EQ(topic("preallocate", "yes"), "refused");
    EXPECT_EQ(topic("leader.replication.throttled.replicas", "*"), "*");
    EXPECT_EQ(topic("leader.replication.throttled.replicas", "0:1,1:2"), "0:1,1:2");
    EXPECT_EQ(topic("leader.replication.throttled.replicas", "0:1,x"), "refused");
}

TEST(KeyTextTest, the_case_of_words_matters_only_where_it_does_in_kafka) {
    EXPECT_EQ(text_of(Scope::kConsumer, "group.protocol", "Consumer"), "Consumer");
    EXPECT_EQ(text_of(Scope::kConsumer, "isolation.level", "READ_COMMITTED"), "refused");
}

TEST(KeyTextTest, every_default_is_a_value_that_its_key_allows) {
    for (const Scope scope : {Scope::kBroker, Scope::kTopic, Scope::kGroup, Scope::kClientMetrics,
                              Scope::kProducer, Scope::kConsumer, Scope::kAdmin}) {
        for (const KeyDefinition& key : definitions_of(scope)) {
            if (!key.default_text) continue;
            EXPECT_EQ(canonical_text(key, *key.default_text), *key.default_text) << key.name;
            if (!key.default_in_3_9) continue;
            EXPECT_TRUE(canonical_text(key, *key.default_in_3_9)) << key.name;
        }
    }
}

TEST(DecimalTest, numbers_are_written_as_java_writes_a_double) {
    const auto written = [](std::string_view text) {
        const auto number = Decimal::read(text);
        return number ? number->write() : "none";
    };
    EXPECT_EQ(written("0"), "0.0");
    EXPECT_EQ(written("1"), "1.0");
    EXPECT_EQ(written("-012.50"), "-12.5");
    EXPECT_EQ(written("0.001"), "0.001");
    EXPECT_EQ(written("0.0001"), "1.0E-4");
    EXPECT_EQ(written("1234567"), "1234567.0");
    EXPECT_EQ(written("12345678"), "1.2345678E7");
    EXPECT_EQ(written("1.7976931348623157E308"), "1.7976931348623157E308");
    for (const std::string_view text : {"", ".", "1.2.3", "e5", "1e", "1e999", "0x10", "one"}) {
        EXPECT_EQ(written(text), "none") << text;
    }
}

TEST(DecimalTest, parts_per_million_are_cut_off) {
    EXPECT_EQ(Decimal::read("0.1234567")->per_million(), 123'456);
    EXPECT_EQ(Decimal::read("-2")->per_million(), -2'000'000);
    EXPECT_EQ(Decimal::read("1e-9")->per_million(), 0);
    EXPECT_EQ(Decimal::read("1e300")->per_million(), 1'000'000'000'000);
}

}  // namespace
}  // namespace assize::model::config
