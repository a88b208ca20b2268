#include "scenarios/plan/format/java_properties.h"

#include <gtest/gtest.h>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"

namespace assize::scenarios {
namespace {

// Returns "key|value|line" for each property, or the error.
std::string properties_in(std::string_view text) {
    const auto file = read_properties(text, "own.properties");
    if (!file) return to_string(file.error());
    std::string all;
    for (const BrokerFile::Property& each : file->properties) {
        all += each.key + "|" + each.value + "|" + std::to_string(each.line) + "\n";
    }
    return all;
}

TEST(JavaProperties, keys_end_at_the_first_equals_sign_colon_or_blank) {
    EXPECT_EQ(properties_in("a=1\nb: 2\nc 3\n  d \t = = 4 \ne\n"),
              "a|1|1\nb|2|2\nc|3|3\nd|= 4 |4\ne||5\n");
}

TEST(JavaProperties, comments_and_empty_lines_are_left_out) {
    EXPECT_EQ(properties_in("# one\n\n   ! two\r\na=1 # no comment\r\nb=2\rc=3"),
              "a|1 # no comment|4\nb|2|5\nc|3|6\n");
}

TEST(JavaProperties, a_backslash_at_the_end_continues_a_line_unless_it_is_escaped) {
    EXPECT_EQ(properties_in("log.dirs=/a,\\\n    /b,\\\n\t/c\nnext=1\\\\\nlast=2\\"),
              "log.dirs|/a,/b,/c|1\nnext|1\\|4\nlast|2|5\n");
}

TEST(JavaProperties, escapes_stand_for_characters) {
    EXPECT_EQ(properties_in("a\\=b\\ c=\\t\\n\\z\\\\\n"), "a=b c|\t\nz\\|1\n");
    EXPECT_EQ(properties_in("a=\\u0041\\u00e9\\u20AC\\ud83d\\ude00"),
              "a|A\xC3\xA9\xE2\x82\xAC\xF0\x9F\x98\x80|1\n");
    EXPECT_EQ(properties_in("a=\xE9"), "a|\xC3\xA9|1\n") << "the file is in ISO 8859-1";
}

TEST(JavaProperties, of_a_key_that_is_there_twice_the_last_value_counts) {
    EXPECT_EQ(properties_in("a=1\nb=2\na=3\n"), "b|2|2\na|3|3\n");
}

TEST(JavaProperties, errors_name_file_and_line) {
    EXPECT_EQ(properties_in("a=1\n=2\n"), "own.properties:2: expected key=value, found no key");
    EXPECT_EQ(properties_in("a=\\u12\n"),
              "own.properties:1: \\u is not followed by four hexadecimal digits");
}

// --- In a scenario.

constexpr std::string_view kScenario = R"([cluster]
config = { "num.replica.fetchers" = 2, "broker.session.timeout.ms" = 5000 }
[[topic]]
name = "orders"
[[producer]]
topic = "orders"
rate = 10
)";

std::string with_file(std::string_view properties, std::vector<std::string> options = {}) {
    const auto file = read_properties(properties, "own.properties");
    const auto scenario = read_scenario(kScenario, "s.toml", options, *file);
    if (!scenario) return to_string(scenario.error());
    std::string all;
    for (const auto& [key, value] : scenario->cluster.config) all += key + "=" + value + "\n";
    return all;
}

TEST(BrokerFileTest, keys_outweigh_those_of_the_scenario_and_options_outweigh_both) {
    EXPECT_EQ(with_file("num.replica.fetchers=3\nnum.io.threads=8\n"),
              "broker.session.timeout.ms=5000\nnum.io.threads=8\nnum.replica.fetchers=3\n");
    EXPECT_EQ(with_file("num.replica.fetchers=3\n", {"cluster.config.num.replica.fetchers=4"}),
              "broker.session.timeout.ms=5000\nnum.replica.fetchers=4\n");
}

TEST(BrokerFileTest, keys_of_a_node_and_keys_that_kafka_does_not_know_are_taken) {
    EXPECT_EQ(with_file("node.id=1\nlisteners=PLAINTEXT://:9092\nzookeeper.connect=zk\n"),
              "broker.session.timeout.ms=5000\nlisteners=PLAINTEXT://:9092\nnode.id=1\n"
              "num.replica.fetchers=2\nzookeeper.connect=zk\n");
}

TEST(BrokerFileTest, an_unknown_key_that_may_be_a_secret_is_replaced_by_its_line) {
    EXPECT_EQ(with_file("hunter2\ncorrect.horse.secret\naHVudGVyMg==\nvendor.key=hunter2\n"),
              "[hidden-line-1]=[hidden]\n[hidden-line-2]=[hidden]\n[hidden-line-3]=[hidden]\n"
              "broker.session.timeout.ms=5000\nnum.replica.fetchers=2\nvendor.key=[hidden]\n");
}

TEST(BrokerFileTest, a_wrong_value_is_rejected_with_its_file_and_line) {
    EXPECT_EQ(with_file("# mine\nnum.partitions=many\nlog.segment.bytes=1\n"),
              "own.properties:2: Invalid value many for configuration num.partitions: allowed is "
              "at least 1\n"
              "own.properties:3: Invalid value 1 for configuration log.segment.bytes: allowed is "
              "at least 1048576\n");
    EXPECT_EQ(with_file("default.replication.factor=4\n"),
              "own.properties:1: Invalid value 4 for default.replication.factor: allowed is [1, "
              "3], the number of brokers\n");
}

TEST(BrokerFileTest, gives_replicas_and_partitions_to_the_topics_that_have_none_of_their_own) {
    const auto file = read_properties("default.replication.factor=1\nnum.partitions= 4 ", "");
    const auto scenario = read_scenario(
        "topic = [{ name = 'a' }, { name = 'b', partitions = 1, replication_factor = 3 },\n"
        "         { name = 'c', assignment = [[1, 2]] }]",
        "s.toml", {}, *file);
    ASSERT_TRUE(scenario) << to_string(scenario.error());
    const Plan plan = plan_of(*scenario, 1);
    std::vector<std::pair<int, int>> sizes;
    for (const TopicPlan& topic : plan.topics) {
        sizes.emplace_back(topic.partitions, topic.replication_factor);
    }
    EXPECT_EQ(sizes, (std::vector<std::pair<int, int>>{{4, 1}, {1, 3}, {1, 2}}));
    EXPECT_EQ(read_plan(to_toml(plan, Defaults::kOmitted), "")->topics, plan.topics);
}

TEST(BrokerFileTest, of_another_kind_is_rejected_with_its_line_and_points_to_the_audit) {
    const auto found_in = [](std::string_view text) -> std::string {
        const auto file = read_server_properties(text, "f");
        if (file) return "";
        const std::string& message = file.error().message;
        EXPECT_NE(message.find("`assize audit FILE`"), std::string::npos);
        const std::size_t found = message.find("found");
        return file.error().path + " " + message.substr(found, message.find(';') - found);
    };
    EXPECT_EQ(found_in("# Compose\nservices:\n  kafka:\n"), "f:2 found another format");
    EXPECT_EQ(found_in("kind: Kafka\nspec:\n  num.partitions: 3\n"), "f:2 found another format");
    EXPECT_EQ(found_in("{\"num.partitions\": 3}"), "f:1 found another format");
    EXPECT_EQ(found_in("[cluster]\nnum.partitions = 3"), "f:1 found another format");
    EXPECT_EQ(found_in("a = <<END\nnum.partitions=3\nEND\n"), "f:1 found another format");
    EXPECT_EQ(found_in("num.partitions=3\necho done\n"), "f:2 found another format");
    EXPECT_EQ(found_in("\nKAFKA_NODE_ID=1\n"), "f:2 found no key of a broker");
    EXPECT_EQ(found_in("acks=1\nlinger.ms=5\nrequest.timeout.ms=9"),
              "f:1 found the keys of a client");
    EXPECT_EQ(found_in("num.partitions: 3\nbroker.rack:\nvendor.a=1\nvendor.b=2\nport=1"), "");
    EXPECT_EQ(found_in("# All defaults.\n"), "");
}

}  // namespace
}  // namespace assize::scenarios
