#include "tests/scenarios/audit/read/readings.h"

namespace assize::scenarios::audit::read_files_test {
namespace {

using testing::HasSubstr;

FileText two_services(const std::string& first, const std::string& second,
                      const std::string& more = "") {
    return {"f", fmt::format("services:\n  a: {{image: apache/kafka:3.9.0, environment: ['{}']}}\n"
                             "  b: {{image: apache/kafka:3.9.0, environment: ['{}']}}\n{}",
                             first, second, more)};
}

FileText declared_topic(const char* path, const char* metadata, const char* spec) {
    return {
        path,
        fmt::format(
            "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {{{}}}\nspec: {{{}}}\n",
            metadata, spec)};
}

bool doubts_cluster_of(std::vector<FileText> files) {
    return std::ranges::any_of(understood(std::move(files)).assumed, &Note::doubts_cluster);
}

TEST(OneCluster, nodes_must_name_the_same_quorum) {
    const auto read = [](const std::string& key, const char* first, const char* second) {
        return rejection({{"a", "broker.id=7\n" + key + "=" + first},
                          {"b", "broker.id=8\n" + key + "=" + second}});
    };
    const auto is_rejected = HasSubstr("expected one cluster");
    EXPECT_THAT(read("controller.quorum.voters", "1@a:1", "2@a:1"), is_rejected);
    EXPECT_THAT(read("controller.quorum.voters", "1@a.east:1", "1@a.west:1"), is_rejected);
    EXPECT_THAT(read("controller.quorum.bootstrap.servers", "a:1", "a:2"), is_rejected);
    EXPECT_THAT(read("zookeeper.connect", "y", "z"), is_rejected);
    EXPECT_THAT(read("zookeeper.connect", "z/east", "z/west"), is_rejected);
    EXPECT_EQ(read("controller.quorum.voters", "1@a:1,2@b:1", "2@b.east:1,1@a.east:1"),
              "understood");
    EXPECT_EQ(read("controller.quorum.voters", "1@a:1", "1@localhost:1"), "understood");
    EXPECT_EQ(read("zookeeper.connect", "z/k", "y:2181,z:2181/k"), "understood");
}

TEST(OneCluster, brokers_can_use_different_servers_of_one_ensemble) {
    const std::string key = "KAFKA_ZOOKEEPER_CONNECT=";
    const std::string alone = "  y: &y {image: zookeeper}\n  z: *y\n";
    const std::string joined =
        "  y: &y {image: zookeeper, environment: {ZOO_SERVERS: 'server.1=y:1:2 server.2=z:1:2'}}\n "
        " z: *y\n";
    EXPECT_FALSE(doubts_cluster_of({two_services(key + "y", key + "z", joined)}));
    EXPECT_THAT(rejection({two_services(key + "y", key + "z", alone)}), HasSubstr("contradicts"));
    EXPECT_TRUE(doubts_cluster_of({two_services(key + "y", key + "y", alone)}));
    EXPECT_TRUE(doubts_cluster_of({two_services(key + "localhost", key + "localhost")}));
    const std::string partial = "CLUSTER_ID=x', 'KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=";
    EXPECT_TRUE(doubts_cluster_of({two_services(partial + "a:1", partial + "b:1")}));
}

TEST(OneCluster, controllers_that_name_no_quorum_may_be_separate_clusters) {
    EXPECT_TRUE(doubts_cluster_of({two_services("A=1", "A=1")}));
    const std::string node = "process.roles=broker,controller\n";
    EXPECT_TRUE(doubts_cluster_of({{"a", node}, {"b", node}}));
    EXPECT_FALSE(doubts_cluster_of({{"a", node}}));
    for (const char* name : {"findings/docker-compose.yml", "findings/strimzi.yaml",
                             "shapes/rendered_chart.yaml", "shapes/stateful_sets.yaml"})
        EXPECT_FALSE(doubts_cluster_of({stored(name)})) << name;
}

TEST(OneCluster, different_ids_namespaces_and_labels_and_repeated_pools_are_rejected) {
    EXPECT_THAT(rejection({two_services("CLUSTER_ID=x", "CLUSTER_ID=y")}),
                HasSubstr("f:3:1: the cluster id contradicts"));
    const auto pods = [](const char* space) {
        return FileText{space, fmt::format("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: "
                                           "{{name: k, namespace: {}}}\nspec:\n  template:\n    "
                                           "spec:\n      containers: [{{image: apache/kafka}}]\n",
                                           space)};
    };
    EXPECT_THAT(rejection({pods("east"), pods("west")}), HasSubstr("west:3:1: the namespace"));
    EXPECT_THAT(
        rejection({declared_topic("a", "name: a, labels: {strimzi.io/cluster: x}", "replicas: 1"),
                   declared_topic("b", "name: b, labels: {strimzi.io/cluster: y}", "replicas: 1")}),
        HasSubstr("b:3:1: strimzi.io/cluster contradicts"));
    const FileText strimzi = stored("mistakes/old-metadata-version.yaml");
    EXPECT_THAT(rejection({strimzi, {"b", strimzi.text.substr(strimzi.text.find("---"))}}),
                HasSubstr("a second KafkaNodePool has the name p"));
}

TEST(OneCluster, a_topic_has_one_definition_and_its_description_overrides_its_declaration) {
    const FileText first = declared_topic("a", "name: t", "replicas: 3");
    EXPECT_EQ(understood({first, {"b", first.text}}).topics.size(), 1U);
    for (const char* spec : {"replicas: 1", "replicas: 3, config: {min.insync.replicas: 2}"})
        EXPECT_THAT(rejection({first, declared_topic("b", "name: t", spec)}),
                    HasSubstr("b:4:1: the topic t has other replicas or settings in line 4 of a"));
    const FileText described{"d", "Topic: t PartitionCount: 1 ReplicationFactor: 1 Configs:\n"};
    EXPECT_EQ(understood({described, first}).topics.at(0).replication_factor, 1);
    EXPECT_THAT(notes_in(understood({described, first})), HasSubstr("loss: The topic t differs"));
    EXPECT_THAT(rejection({described, replaced({"e", described.text}, "r: 1", "r: 2")}),
                HasSubstr("expected one definition"));
    EXPECT_EQ(
        read_texts({first}, {.topics = {{"t", 1, 2}}}).value().topics.at(0).replication_factor, 2);
}

TEST(OneCluster, a_value_that_overrides_another_value_is_named) {
    const std::string least = "KAFKA_MIN_INSYNC_REPLICAS=";
    const std::string acks = "spring.kafka.producer.acks";
    const std::pair<std::vector<FileText>, std::string> cases[] = {
        {{two_services(least + "2', '" + least + "1", "A=1")},
         "KAFKA_MIN_INSYNC_REPLICAS in line 2"},
        {{two_services("A=1", "A=1"), {"g", "services: {a: {scale: 2}}"}},
         "These files describe one"},
        {{{"f",
           "sasl: {}\nextraConfig: min.insync.replicas=2\nsecretConfig: min.insync.replicas=1"}},
         "min.insync.replicas in line 2 of f is overridden"},
        {{{"rdkafka", "acks=all\nrequest.required.acks=1"}}, "acks in line 1"},
        {{{"f", acks + "=all\n" + acks + "=1"}}, "Line 1 of f has no effect"},
        {{{"application.properties", acks + "=1"}, {"application.yml", acks + ": all"}},
         "acks in line 1 of application.yml is overridden"},
    };
    for (const auto& [files, note] : cases)
        EXPECT_THAT(notes_in(understood(files)), HasSubstr("loss: " + note));
}

TEST(OneCluster, a_text_in_later_helm_values_replaces_the_whole_earlier_text) {
    const Deployment read = understood({{"a", "kraft: {}\nextraConfig: min.insync.replicas=2"},
                                        {"b", "kraft: {}\nextraConfig: num.partitions=2"}});
    EXPECT_EQ(settings_in(read), "num.partitions=2 \n");
    EXPECT_THAT(notes_in(read), HasSubstr("in line 2 of a is overridden"));
}

}  // namespace
}  // namespace assize::scenarios::audit::read_files_test
