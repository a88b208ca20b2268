#include "model/config/unsupported.h"

#include <gtest/gtest.h>

#include "model/config/words.h"

namespace assize::model::config {
namespace {

using Notes = std::vector<std::string>;

TEST(UnsupportedTest, a_key_without_effect_is_noted_with_the_reason) {
    EXPECT_EQ(notes_on(Scope::kBroker, {{"num.io.threads", "8"}, {"num.partitions", "3"}}),
              Notes{"`num.io.threads` has no effect here: requests cost CPU time by "
                    "`[cluster.cpu]`"});
}

TEST(UnsupportedTest, keys_with_the_same_reason_share_a_sentence) {
    EXPECT_EQ(notes_on(Scope::kBroker, {{"num.io.threads", "8"},
                                        {"background.threads", "4"},
                                        {"listener.name.inner.num.network.threads", "2"},
                                        {"listener.name.inner.plain.sasl.jaas.config", "x"}}),
              Notes{"`background.threads`, `listener.name.inner.num.network.threads` and "
                    "`num.io.threads` have no effect here: requests cost CPU time by "
                    "`[cluster.cpu]`"});
}

TEST(UnsupportedTest, an_unknown_key_is_noted_with_the_one_that_was_probably_meant) {
    EXPECT_EQ(notes_on(Scope::kBroker, {{"num.partitons", "3"}}),
              Notes{"`num.partitons` has no effect here: Kafka 4.4 has no such key; did you mean "
                    "`num.partitions`?"});
}

TEST(UnsupportedTest, a_key_of_an_earlier_release_is_noted_with_its_successor) {
    EXPECT_EQ(notes_on(Scope::kBroker, {{"eligible.leader.replicas.enable", "true"}}),
              Notes{"`eligible.leader.replicas.enable` has no effect here: the feature "
                    "`eligible.leader.replicas.version` in `[cluster.features]` replaces it"});
    EXPECT_TRUE(reason_retired("inter.broker.protocol.version"));
    EXPECT_FALSE(reason_retired("broker.session.timeout.ms"));
}

// A key that 4.4 has must take effect, or be listed as one without.
TEST(UnsupportedTest, no_key_of_kafka_is_retired) {
    for (const KeyDefinition& key : definitions_of(Scope::kBroker)) {
        EXPECT_FALSE(reason_retired(key.name)) << key.name;
    }
}

TEST(UnsupportedTest, what_a_scenario_decides_is_rejected) {
    EXPECT_EQ(rejection_of("transactional.id"),
              "'transactional.id' cannot be set: `transactional_id` in [[producer]] or "
              "[[pipeline]] sets it");
    EXPECT_EQ(rejection_of("enable.idempotence"), std::nullopt);
    EXPECT_EQ(rejection_of("linger.ms"), std::nullopt);
}

// An entry that no key needs any more would hide the next misspelt one.
TEST(UnsupportedTest, each_entry_is_about_a_key_of_kafka) {
    for (const WithoutEffect& entry : kWithoutEffect) {
        for (const std::string_view pattern : Words(entry.keys)) {
            bool found = false;
            for (const Scope scope : {Scope::kBroker, Scope::kTopic, Scope::kProducer,
                                      Scope::kConsumer, Scope::kAdmin}) {
                for (const KeyDefinition& key : definitions_of(scope)) {
                    found = found || (reason_without_effect(scope, key.name) == entry.reason &&
                                      matches(pattern, key.name));
                }
            }
            EXPECT_TRUE(found) << pattern;
        }
    }
    for (const Rejected& entry : kRefused) {
        EXPECT_TRUE(find_key(Scope::kProducer, entry.key) || find_key(Scope::kConsumer, entry.key));
    }
}

}  // namespace
}  // namespace assize::model::config
