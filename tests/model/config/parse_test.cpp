#include "model/config/parse.h"

#include <gtest/gtest.h>

#include <set>

#include "model/config/key.h"
#include "model/config/unsupported.h"

namespace assize::model::config {
namespace {

template <class C>
std::string error_of(const Settings& settings) {
    const auto parsed = parse<C>(settings);
    return parsed ? "fine" : parsed.error().message;
}

TEST(ParseTest, nothing_set_gives_the_defaults_and_they_are_valid) {
    EXPECT_EQ(parse<BrokerConfig>({}), BrokerConfig());
    EXPECT_EQ(parse<ProducerConfig>({}), ProducerConfig());
    EXPECT_EQ(parse<AdminConfig>({}), AdminConfig());
    EXPECT_EQ(check(TopicConfig()), std::nullopt);
    // A consumer without a group cannot commit.
    EXPECT_EQ(parse<ConsumerConfig>({})->enable_auto_commit, false);
    EXPECT_EQ(parse<ConsumerConfig>({{"group.id", "g"}})->enable_auto_commit, true);
}

TEST(ParseTest, values_are_read_in_the_unit_of_the_key) {
    const auto config = parse<BrokerConfig>({
        {"replica.lag.time.max.ms", " 10000 "},
        {"leader.imbalance.check.interval.seconds", "7"},
        {"log.dirs", "/a, /b"},
        {"process.roles", "controller,broker"},
        {"log.cleaner.min.cleanable.ratio", "0.25"},
        {"broker.rack", "r1"},
        {"log.flush.interval.messages", "9223372036854775807"},
        {"node.id", "3"},
        {"auto.leader.rebalance.enable", "false"},
    });
    ASSERT_TRUE(config) << config.error().message;
    EXPECT_EQ(config->replica_lag_time_max, 10_s);
    EXPECT_EQ(config->leader_imbalance_check_interval, 7_s);
    EXPECT_EQ(config->log_dirs, (std::vector<std::string>{"/a", "/b"}));
    EXPECT_EQ(config->process_roles, ProcessRoles::kBrokerAndController);
    EXPECT_EQ(config->log_cleaner_min_cleanable_ratio, Ratio{250'000});
    EXPECT_EQ(config->broker_rack, "r1");
    EXPECT_EQ(config->node_id, BrokerId(3));
    EXPECT_FALSE(config->auto_leader_rebalance_enable);
}

TEST(ParseTest, assignors_go_by_the_names_of_their_classes_or_by_their_own) {
    const std::string key = "partition.assignment.strategy";
    const auto config = parse<ConsumerConfig>(
        {{key, "org.apache.kafka.clients.consumer.StickyAssignor, cooperative-sticky"}});
    ASSERT_TRUE(config) << config.error().message;
    EXPECT_EQ(config->partition_assignment_strategy,
              (std::vector<Assignor>{Assignor::kSticky, Assignor::kCooperativeSticky}));
    EXPECT_NE(error_of<ConsumerConfig>({{key, "com.example.MyAssignor"}}), "fine");
}

TEST(ParseTest, the_keys_of_one_group_protocol_are_rejected_in_the_other) {
    EXPECT_EQ(error_of<ConsumerConfig>({{"group.remote.assignor", "range"}}),
              "group.remote.assignor cannot be set when group.protocol=CLASSIC");
    EXPECT_EQ(
        error_of<ConsumerConfig>({{"group.protocol", "consumer"}, {"session.timeout.ms", "10000"}}),
        "session.timeout.ms cannot be set when group.protocol=CONSUMER");
}

TEST(ParseTest, of_two_keys_for_the_same_thing_the_finer_unit_wins) {
    EXPECT_EQ(parse<BrokerConfig>({{"log.retention.hours", "2"}})->log_retention, 7200_s);
    EXPECT_EQ(parse<BrokerConfig>({{"log.retention.hours", "2"}, {"log.retention.minutes", "3"}})
                  ->log_retention,
              180_s);
    EXPECT_EQ(parse<BrokerConfig>({{"log.retention.hours", "2"}, {"log.retention.ms", "-1"}})
                  ->log_retention,
              std::nullopt);
}

TEST(ParseTest, what_is_longer_than_time_itself_is_for_ever) {
    const auto config =
        parse<BrokerConfig>({{"log.flush.scheduler.interval.ms", "9223372036854775807"}});
    EXPECT_EQ(config->log_flush_scheduler_interval, sim::Duration::max());
}

TEST(ParseTest, an_unknown_key_is_rejected_with_the_one_that_was_probably_meant) {
    EXPECT_EQ(error_of<BrokerConfig>({{"replica.lag.time.ms", "1"}}),
              "Unknown broker config name: replica.lag.time.ms; did you mean "
              "replica.lag.time.max.ms?");
    EXPECT_EQ(error_of<ProducerConfig>({{"liger.ms", "1"}}),
              "Unknown producer config name: liger.ms; did you mean linger.ms?");
    EXPECT_EQ(error_of<AdminConfig>({{"xyzzy", "1"}}), "Unknown admin config name: xyzzy");
    EXPECT_EQ(parse_onto(TopicConfig(), {{"retention", "1"}}).error().message,
              "Unknown topic config name: retention; did you mean retention.ms?");
}

TEST(ParseTest, a_bad_value_is_rejected_with_key_value_and_what_is_allowed) {
    EXPECT_EQ(error_of<BrokerConfig>({{"num.partitions", "0"}}),
              "Invalid value 0 for configuration num.partitions: allowed is at least 1");
    EXPECT_EQ(error_of<BrokerConfig>({{"num.partitions", "many"}}),
              "Invalid value many for configuration num.partitions: allowed is at least 1");
    EXPECT_EQ(error_of<BrokerConfig>({{"num.partitions", "3000000000"}}),
              "Invalid value 3000000000 for configuration num.partitions: allowed is at least 1");
    EXPECT_EQ(error_of<BrokerConfig>({{"replica.lag.time.max.ms", "-1"}}),
              "Invalid value -1 for configuration replica.lag.time.max.ms: allowed is at least 1");
    EXPECT_EQ(error_of<BrokerConfig>({{"compression.gzip.level", "10"}}),
              "Invalid value 10 for configuration compression.gzip.level: allowed is from 1 to 9, "
              "or \"-1\"");
    EXPECT_EQ(error_of<BrokerConfig>({{"log.segment.bytes", "1000"}}),
              "Invalid value 1000 for configuration log.segment.bytes: allowed is at least "
              "1048576");
    EXPECT_EQ(error_of<ProducerConfig>({{"acks", "2"}}),
              "Invalid value 2 for configuration acks: allowed is one of \"all\", \"-1\", \"0\", "
              "\"1\"");
    EXPECT_EQ(error_of<ConsumerConfig>({{"check.crcs", "yes"}}),
              "Invalid value yes for configuration check.crcs: allowed is true or false");
    EXPECT_EQ(error_of<BrokerConfig>({{"log.cleaner.min.cleanable.ratio", "1.5"}}),
              "Invalid value 1.5 for configuration log.cleaner.min.cleanable.ratio: allowed is "
              "from 0 to 1");
    EXPECT_EQ(error_of<BrokerConfig>({{"controller.quorum.voters", "1@c1:9093,c2:9093"}}),
              "Invalid value c2:9093 for configuration controller.quorum.voters: allowed is a list "
              "of id@host:port");
}

TEST(ParseTest, a_config_made_by_hand_is_checked_alike) {
    EXPECT_EQ(check(BrokerConfig{.num_partitions = 0})->message,
              "Invalid value 0 for configuration num.partitions: allowed is at least 1");
    EXPECT_EQ(check(ProducerConfig{.acks = Acks::kNone})->key, "acks");
    EXPECT_EQ(check(ProducerConfig{.acks = Acks::kNone, .enable_idempotence = false}),
              std::nullopt);
}

TEST(TopicConfigTest, what_a_topic_does_not_set_is_as_its_broker_says) {
    const TopicConfig defaults = topic_defaults(BrokerConfig{
        .min_insync_replicas = 2,
        .log_segment_bytes = 1000,
        .log_roll = 5_s,
        .log_flush_scheduler_interval = 3_s,
        .log_retention = std::nullopt,
    });
    EXPECT_EQ(defaults.min_insync_replicas, 2);
    EXPECT_EQ(defaults.segment_bytes, 1000);
    EXPECT_EQ(defaults.segment, 5_s);
    EXPECT_EQ(defaults.flush, 3_s);
    EXPECT_EQ(defaults.retention, std::nullopt);

    const auto topic = parse_onto(defaults, {{"segment.ms", "1"}, {"cleanup.policy", "compact"}});
    EXPECT_EQ(topic->segment, 1_ms);
    EXPECT_EQ(topic->cleanup_policy, CleanupPolicy::kCompact);
    EXPECT_EQ(topic->segment_bytes, 1000);
}

TEST(TopicConfigTest, untouched_brokers_give_untouched_topics) {
    EXPECT_EQ(topic_defaults(BrokerConfig()), TopicConfig());
}

TEST(TopicConfigTest, compaction_lags_must_be_in_order) {
    const auto topic =
        parse_onto(TopicConfig(), {{"min.compaction.lag.ms", "5"}, {"max.compaction.lag.ms", "4"}});
    EXPECT_EQ(topic.error().key, "min.compaction.lag.ms");
}

// A conflict with a default turns idempotence off; a conflict with a setting is an error.
TEST(ProducerConfigTest, idempotence_gives_way_unless_it_was_asked_for) {
    const Settings conflicts[] = {
        {{"acks", "1"}}, {{"retries", "0"}}, {{"max.in.flight.requests.per.connection", "6"}}};
    for (Settings settings : conflicts) {
        const std::string key = settings.begin()->first;
        const auto silently = parse<ProducerConfig>(settings);
        ASSERT_TRUE(silently) << key;
        EXPECT_FALSE(silently->enable_idempotence) << key;

        settings["enable.idempotence"] = "true";
        const auto explicitly = parse<ProducerConfig>(settings);
        ASSERT_FALSE(explicitly) << key;
        EXPECT_EQ(explicitly.error().key, key);
    }
}

TEST(ProducerConfigTest, transactions_need_idempotence) {
    EXPECT_EQ(parse<ProducerConfig>({{"transactional.id", "t"}, {"acks", "1"}}).error().key,
              "transactional.id");
    EXPECT_TRUE(parse<ProducerConfig>({{"transactional.id", "t"}}));
}

TEST(ProducerConfigTest, delivery_takes_at_least_linger_and_a_request) {
    EXPECT_EQ(parse<ProducerConfig>({{"linger.ms", "100000"}})->delivery_timeout, 130_s);
    EXPECT_EQ(parse<ProducerConfig>({{"linger.ms", "100000"}, {"delivery.timeout.ms", "120000"}})
                  .error()
                  .key,
              "delivery.timeout.ms");
}

TEST(ConsumerConfigTest, conflicts_are_refused) {
    EXPECT_EQ(parse<ConsumerConfig>({{"enable.auto.commit", "true"}}).error().key,
              "enable.auto.commit");
    EXPECT_EQ(parse<ConsumerConfig>({{"heartbeat.interval.ms", "45000"}}).error().key,
              "heartbeat.interval.ms");
}

TEST(ConsumerConfigTest, a_reset_by_duration_takes_an_iso_duration) {
    const auto read = [](std::string value) -> std::optional<AutoOffsetReset> {
        const auto config = parse<ConsumerConfig>({{"auto.offset.reset", std::move(value)}});
        return config ? std::optional(config->auto_offset_reset) : std::nullopt;
    };
    EXPECT_EQ(read("by_duration:PT36H"), AutoOffsetReset::by_duration(129'600_s));
    EXPECT_EQ(read("by_duration:P1DT2H3M4.5S"), AutoOffsetReset::by_duration(93'784'500_ms));
    EXPECT_EQ(read("by_duration:pt-1m90s"), AutoOffsetReset::by_duration(30_s));
    EXPECT_EQ(read("earliest"), AutoOffsetReset::kEarliest);
    for (const char* bad :
         {"by_duration", "by_duration:", "by_duration:P", "by_duration:PT", "by_duration:1D",
          "by_duration:P1H", "by_duration:PT1M1H", "by_duration:-PT1S", "by_duration:PT1.5M",
          "by_duration:P1DT", "by_duration:P999999999D", "youngest"}) {
        EXPECT_EQ(read(bad), std::nullopt) << bad;
    }
    const ValueFormat format{.key = *find_key(Scope::kConsumer, "auto.offset.reset")};
    EXPECT_EQ(Value<AutoOffsetReset>::write(AutoOffsetReset::by_duration(93'784'500_ms), format),
              "by_duration:PT26H3M4.5S");
}

TEST(AdminConfigTest, a_call_takes_at_least_a_request) {
    EXPECT_EQ(parse<AdminConfig>({{"request.timeout.ms", "90000"}})->default_api_timeout, 90_s);
    EXPECT_EQ(parse<AdminConfig>({{"default.api.timeout.ms", "1"}}).error().key,
              "default.api.timeout.ms");
}

template <class C>
class KeysTest : public testing::Test {};
using Scopes =
    testing::Types<BrokerConfig, TopicConfig, ProducerConfig, ConsumerConfig, AdminConfig>;
TYPED_TEST_SUITE(KeysTest, Scopes);

// Keys that the simulation determines.
const std::set<std::string_view> kOwnDefaults = {"node.id", "process.roles", "log.dirs",
                                                 "client.id"};

TYPED_TEST(KeysTest, defaults_are_those_of_kafka) {
    const TypeParam config;
    for (const Key<TypeParam>& key : keys<TypeParam>()) {
        if (key.coarser || kOwnDefaults.contains(key.definition->name)) continue;
        if (!key.definition->default_text) continue;  // A synonym of another key may have one.
        EXPECT_EQ(key.write(config, key.format()), std::string(*key.definition->default_text))
            << key.definition->name;
    }
}

TYPED_TEST(KeysTest, what_is_written_reads_back) {
    for (const Key<TypeParam>& key : keys<TypeParam>()) {
        const auto text = key.write(TypeParam(), key.format());
        if (!text) continue;
        TypeParam config;
        EXPECT_TRUE(key.read(config, *text, key.format())) << key.definition->name;
        EXPECT_EQ(config, TypeParam()) << key.definition->name;
    }
}

TYPED_TEST(KeysTest, each_key_has_an_effect_or_a_reason_why_not) {
    constexpr Scope kOf = kScope<TypeParam>;
    std::set<std::string_view> bound;
    for (const Key<TypeParam>& key : keys<TypeParam>()) bound.insert(key.definition->name);
    for (const KeyDefinition& key : definitions_of(kOf)) {
        if (reason_without_effect(kOf, key.name)) continue;
        EXPECT_TRUE(bound.contains(key.name)) << key.name;
        EXPECT_FALSE(key.documentation.empty()) << key.name;
    }
}

}  // namespace
}  // namespace assize::model::config
