#include "scenarios/audit/cluster/small_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/topology.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/audit/cluster/deployments.h"

namespace assize::scenarios::audit {
namespace {

using model::config::Scope;
using testing::ElementsAre;
using testing::HasSubstr;

std::string joined_notes(const std::vector<Note>& notes) {
    std::string text;
    for (const Note& note : notes) text += note.text + "\n";
    return text;
}

TEST(SmallCluster, clients_alone_get_a_sound_cluster_and_that_is_said) {
    const SmallCluster cluster =
        valid_cluster_of({.sources = {{"producer.properties", Format::kJavaClient}},
                          .clients = {{Scope::kProducer, 0, {{"acks", "1"}}}}});
    EXPECT_EQ(cluster.groups[0].description, "3 replicas, min.insync.replicas=2, delete (assumed)");
    EXPECT_EQ(cluster.scenario.producers[0].config.at("acks"), "1");
    EXPECT_EQ(cluster.scenario.consumers[0].config.at("auto.offset.reset"), "latest");
    const std::string notes = joined_notes(cluster.assumed);
    EXPECT_THAT(notes, HasSubstr("No cluster is given"));
    EXPECT_THAT(notes, HasSubstr("No topic is given"));
    EXPECT_THAT(notes, HasSubstr("No consumer is given"));
    EXPECT_THAT(notes, testing::Not(HasSubstr("No producer is given")));
}

TEST(SmallCluster, an_early_release_has_its_own_defaults_and_a_note_on_what_it_lacks) {
    Deployment deployment = sound_brokers();
    deployment.nodes.resize(3);
    deployment.zookeepers = 4;
    deployment.version = KafkaVersion{2, 4};
    deployment.clients = {{Scope::kProducer, 0}};
    const SmallCluster cluster = valid_cluster_of(deployment);
    EXPECT_EQ(cluster.scenario.cluster.zookeepers, 3);
    EXPECT_EQ(cluster.scenario.cluster.config.at("zookeeper.session.timeout.ms"), "6000");
    EXPECT_FALSE(cluster.scenario.producers[0].config.contains("acks"));
    EXPECT_THAT(cluster.assumed[0].text, HasSubstr("Kafka 2.4 is simulated as 3.9"));
    EXPECT_THAT(cluster.assumed[0].text, HasSubstr("KIP-497"));
    EXPECT_THAT(cluster.assumed[0].text, HasSubstr("An upgrade to 4.1"));
    EXPECT_THAT(cluster.assumed[0].text, testing::Not(HasSubstr("KIP-320")));
}

TEST(SmallCluster, eligible_leader_replicas_are_off_before_kafka_41) {
    for (const KafkaVersion version : {KafkaVersion{3, 7}, {4, 0}, {4, 1}}) {
        Deployment deployment = sound_brokers();
        deployment.version = version;
        const auto features =
            format::cluster_of(valid_cluster_of(deployment).scenario.cluster).features;
        EXPECT_EQ(features.contains("eligible.leader.replicas.version"),
                  (version < KafkaVersion{4, 1}));
    }
}

TEST(SmallCluster, an_old_metadata_version_switches_later_features_off) {
    Deployment deployment = sound_brokers();
    EXPECT_THAT(joined_notes(valid_cluster_of(deployment).assumed), HasSubstr("(KIP-966) are on"));
    deployment.metadata_version = KafkaVersion{3, 8};
    const SmallCluster cluster = valid_cluster_of(deployment);
    const auto features = format::cluster_of(cluster.scenario.cluster).features;
    EXPECT_EQ(features.at("eligible.leader.replicas.version"), 0);
    EXPECT_EQ(features.at("transaction.version"), 0);
    EXPECT_THAT(joined_notes(cluster.assumed), HasSubstr("with the metadata version 3.8"));
}

TEST(SmallCluster, new_topics_are_simulated_beside_listed_ones_if_their_defaults_are_known) {
    Deployment deployment = brokers_with(3, {});
    deployment.topics = {{"new-topic", 1, 3}};
    const SmallCluster cluster = valid_cluster_of(deployment);
    EXPECT_TRUE(cluster.groups[0].has_new_topics);
    EXPECT_THAT(cluster.groups[0].description, HasSubstr("1 replica,"));
    EXPECT_EQ(cluster.scenario.topics.size(), 2U);
    deployment.nodes.clear();
    EXPECT_EQ(valid_cluster_of(deployment).scenario.topics.size(), 1U);
    EXPECT_THAT(joined_notes(valid_cluster_of(deployment).ignored),
                HasSubstr("New topics are not simulated"));
}

TEST(SmallCluster, thousands_of_topics_on_thirty_brokers_become_a_few_on_few_with_the_same_racks) {
    Deployment deployment = sound_brokers(30, {"a", "b", "c"});
    for (int i = 0; i < 5000; ++i) {
        const int first = i % 27 + 1;
        deployment.topics.push_back(
            {"t" + std::to_string(i), 1, 3, {{first, first + 1, first + 2}}});
    }
    deployment.topics[7].assignment.push_back({1, 4, 7});
    deployment.topics[9] = {"t9", 1, 1, {{5}}};
    deployment.topics.push_back({"__consumer_offsets", 50, 2});
    const SmallCluster cluster = valid_cluster_of(deployment);
    std::vector<std::string> groups;
    for (const TopicGroup& group : cluster.groups) {
        groups.push_back(std::to_string(group.names.size()) + ": " + group.description);
    }
    EXPECT_THAT(groups, ElementsAre("1: 1 replica in 1 rack, min.insync.replicas=2, delete",
                                    "1: 3 replicas in 1 rack, min.insync.replicas=2, delete",
                                    "4998: 3 replicas in 3 racks, min.insync.replicas=2, delete",
                                    "1: 2 replicas in 2 racks, min.insync.replicas=2, compact"));
    const ClusterScenario& small = cluster.scenario.cluster;
    EXPECT_EQ(small.brokers, 5);
    EXPECT_EQ(small.config.at("offsets.topic.replication.factor"), "2");
    for (const std::int32_t id : cluster.scenario.topics[1].assignment[0]) {
        EXPECT_EQ(small.nodes.at("broker-" + std::to_string(id)).rack, "a");
    }
    EXPECT_THAT(joined_notes(cluster.assumed), HasSubstr("30 brokers are simulated as 5, in 3 of"));
    EXPECT_EQ(*read_scenario(cluster.file, "audit.toml"), cluster.scenario);
}

TEST(SmallCluster, of_too_many_groups_the_weakest_of_each_kind_are_simulated_and_that_is_said) {
    Deployment deployment = sound_brokers();
    deployment.topics = {{"safe", 1, 3},
                         {"one", 1, 1},
                         {"compacted", 1, 1, {}, {{"cleanup.policy", "compact"}}},
                         {"synced", 1, 1, {}, {{"flush.messages", "1"}}},
                         {"rarely-synced", 1, 1, {}, {{"flush.messages", "100"}}},
                         {"two", 1, 2},
                         {"lax", 1, 3, {}, {{"min.insync.replicas", "1"}}},
                         {"unclean", 1, 3, {}, {{"unclean.leader.election.enable", "true"}}}};
    const SmallCluster cluster = valid_cluster_of(deployment);
    std::vector<std::string> simulated;
    for (const TopicPlan& topic : cluster.scenario.topics) simulated.push_back(topic.name);
    EXPECT_THAT(simulated, ElementsAre("one", "rarely-synced", "two", "lax", "unclean", "safe"));
    EXPECT_THAT(cluster.groups[0].names, ElementsAre("one", "compacted"));
    EXPECT_THAT(joined_notes(cluster.assumed), HasSubstr("The weakest other topic is synced"));
    EXPECT_THAT(cluster.topics_left_out, ElementsAre("synced"));
}

TEST(SmallCluster, of_too_many_clients_the_weakest_that_differ_are_simulated) {
    Deployment deployment = sound_brokers();
    for (const char* acks : {"all", "1"}) {
        for (const char* linger : {"1", "2", "3"}) {
            deployment.clients.push_back(
                {Scope::kProducer, 0, {{"acks", acks}, {"linger.ms", linger}}});
        }
    }
    const SmallCluster cluster = valid_cluster_of(deployment);
    std::vector<std::string> acks;
    for (const auto& each : cluster.scenario.producers) acks.push_back(each.config.at("acks"));
    EXPECT_THAT(acks, ElementsAre("1", "1", testing::Ne("1")));
    EXPECT_EQ(cluster.ignored.size(), 3u);
}

TEST(SmallCluster, brokers_that_disagree_are_named_and_all_get_the_weakest_value) {
    for (const std::size_t odd : {0u, 2u}) {
        Deployment deployment = sound_brokers();
        deployment.nodes[odd].config["min.insync.replicas"] = "1";
        deployment.nodes[odd].config["unclean.leader.election.enable"] = "true";
        deployment.nodes[odd].config["log.flush.interval.ms"] = "10";
        const SmallCluster cluster = valid_cluster_of(deployment);
        EXPECT_EQ(cluster.groups[0].description,
                  "3 replicas, min.insync.replicas=1, unclean.leader.election.enable=true, delete");
        EXPECT_THAT(joined_notes(cluster.assumed),
                    HasSubstr("min.insync.replicas (1 at broker " + std::to_string(odd + 1)));
    }
}

TEST(SmallCluster, of_mixed_brokers_those_without_a_volume_are_taken_and_that_is_said) {
    Deployment deployment = sound_brokers(6);
    for (const std::size_t i : {3u, 4u, 5u}) deployment.nodes[i].has_volume = false;
    const SmallCluster cluster = valid_cluster_of(deployment);
    EXPECT_EQ(cluster.without_volume.size(), 3u);
    EXPECT_THAT(joined_notes(cluster.assumed), HasSubstr("3 of 6 brokers have no volume"));
}

TEST(SmallCluster, ignored_keys_are_listed_by_reason_with_a_misspelt_one_first) {
    const SmallCluster cluster = valid_cluster_of(brokers_with(3, {{"num.io.threads", "8"},
                                                                   {"listeners", "SSL://:9093"},
                                                                   {"ssl.client.auth", "required"},
                                                                   {"min.insync.replica", "2"}}));
    ASSERT_EQ(cluster.ignored.size(), 3u);
    EXPECT_THAT(cluster.ignored[0].text, HasSubstr("min.insync.replicas: min.insync.replica."));
    EXPECT_THAT(cluster.ignored[1].text, HasSubstr("listeners, ssl.client.auth."));
    EXPECT_FALSE(cluster.scenario.cluster.config.contains("ssl.client.auth"));
}

TEST(SmallCluster, the_topic_of_transactions_is_simulated_only_with_them_and_otherwise_named) {
    Deployment deployment = sound_brokers();
    deployment.topics = {{"__transaction_state", 50, 2}};
    EXPECT_THAT(joined_notes(valid_cluster_of(deployment).ignored),
                HasSubstr("__transaction_state (replication.factor=2)"));
    deployment.clients = {{Scope::kProducer, 0, {{"transactional.id", "shop"}}}};
    const SmallCluster cluster = valid_cluster_of(deployment);
    EXPECT_TRUE(cluster.ignored.empty());
    EXPECT_EQ(cluster.scenario.cluster.config.at("transaction.state.log.replication.factor"), "2");
}

TEST(SmallCluster, an_invalid_value_or_a_conflict_is_an_error_of_its_file) {
    const auto invalid = small_cluster_of(brokers_with(3, {{"min.insync.replicas", "many"}}));
    ASSERT_FALSE(invalid);
    EXPECT_THAT(to_string(invalid.error()), HasSubstr("server.properties: Invalid value"));
    EXPECT_EQ(invalid.error().size(), 1u);
    Deployment deployment = sound_brokers();
    deployment.clients = {{Scope::kProducer, 0, {{"acks", "1"}, {"enable.idempotence", "true"}}}};
    const auto conflict = small_cluster_of(deployment);
    ASSERT_FALSE(conflict);
    EXPECT_THAT(to_string(conflict.error()), HasSubstr("acks"));
}

TEST(SmallCluster, a_topic_that_needs_more_brokers_is_named_with_its_setting) {
    EXPECT_THAT(joined_notes(valid_cluster_of(brokers_with(1, {})).assumed),
                HasSubstr("__consumer_offsets cannot be created: it needs 3 brokers "
                          "(offsets.topic.replication.factor)"));
}

}  // namespace
}  // namespace assize::scenarios::audit
