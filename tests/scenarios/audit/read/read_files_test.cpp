#include "scenarios/audit/read/read_files.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/changes.h"
#include "scenarios/audit/report/audit_words.h"
#include "sim/native/os/private_folder.h"
#include "tests/scenarios/audit/read/readings.h"

namespace assize::scenarios::audit::read_files_test {
namespace {

using model::config::ProcessRoles;
using model::config::Scope;
using testing::HasSubstr;
using testing::Not;

struct Shape {
    const char* file;
    const char* release;
    const char* nodes;
    const char* settings;  // A part of them.
    const char* note;
};

const Shape kShapes[] = {
    {"findings/server-2.x.properties", "2.4", "b b b z z z", "default.replication.factor=2",
     "loss: The number of brokers is 3"},
    {"findings/server-4.x.properties", "4.4", "b b b c c c", "min.insync.replicas=2", "SASL"},
    {"findings/docker-compose.yml", "4.0", "x! x! x!", "offsets.topic.replication.factor=1",
     "/tmp/kafka-logs is not on a named volume"},
    {"findings/strimzi.yaml", "4.1", "b! b! b! b! c! c! c!", "default.replication.factor=3", ""},
    {"shapes/confluent_zookeeper.yml", "2.7", "b b! z!", "offsets.topic.replication.factor=2",
     "loss: The topics that setup creates are not known"},
    {"shapes/apache_anchors.yml", "4.1", "b! b! c!", "min.insync.replicas=1", "clients: spare"},
    {"shapes/bitnami_list.yml", "3.6", "x",
     "default.replication.factor=2 offsets.topic.replication.factor=1",
     "loss: The image ignores KAFKA_MIN_INSYNC_REPLICAS"},
    {"shapes/wurstmeister.yml", "2.5", "b! b! z!", "clicks:4:1 prices:1:2 cleanup.policy=compact",
     "/kafka/kafka-logs-$HOSTNAME is not on a named volume"},
    {"shapes/own_image.yml", "", "x!", "offsets.topic.replication.factor=1", "like bitnami/kafka"},
    {"shapes/strimzi_zookeeper.yaml", "3.5", "b! b! b! z!",
     "bills:6:2 min.insync.replicas=1 plain:1:1 ", "Resources of the cluster other are left out"},
    {"shapes/strimzi_pools.yaml", "", "b b b! c", "", ""},
    {"shapes/chart_19.yaml", "3.4", "b! b! z!",
     "log.flush.interval.ms=1000 log.retention.bytes=2000000000", "chart before version 24"},
    {"shapes/chart_26.yaml", "3.7", "b! b! c", "carts:3:2 mails:1:1 flush.messages=100",
     "loss: This version of the chart has no value replicaCount"},
    {"shapes/chart_32.yaml", "4.0", "x x x", "default.replication.factor=2 min.insync.replicas=2",
     "chart from version 24"},
    {"mistakes/two-edits.yaml", "3.9", "x x x", "", "chart from version 24"},
    {"mistakes/stray-block.yaml", "3.9", "b z", "", " are not read"},
    {"shapes/debezium.yml", "3.7", "b! z!", "changes:2:1", "/kafka/data is not on a named volume"},
    {"shapes/stateful_sets.yaml", "3.6", "b b b z z z",
     "default.replication.factor=2 min.insync.replicas=2 num.partitions=6",
     "loss: The Secret logins, which is in no file"},
    {"shapes/rendered_chart.yaml", "4.0", "b b c c c", "min.insync.replicas=2",
     "loss: A start script may change"},
    {"shapes/sample.properties", "", "x", "transaction.state.log.replication.factor=1", "/tmp"},
    {"shapes/template.properties", "", "b b b b z z z", "default.replication.factor=4",
     "loss: Kafka ignores the unknown key min.insync.replica; did you mean min.insync.replicas?"},
};

TEST(ReadFiles, each_shape_gives_its_release_its_nodes_and_its_settings) {
    for (const Shape& shape : kShapes) {
        SCOPED_TRACE(shape.file);
        const Deployment deployment = understood({stored(shape.file)});
        const auto& version = deployment.version;
        EXPECT_EQ(version ? fmt::format("{}.{}", version->major, version->minor) : "",
                  shape.release);
        EXPECT_EQ(nodes_in(deployment), shape.nodes);
        EXPECT_THAT(settings_in(deployment), HasSubstr(shape.settings));
        EXPECT_THAT(notes_in(deployment), HasSubstr(shape.note));
    }
}

TEST(ReadFiles, no_secret_enters_a_deployment) {
    for (const Shape& shape : kShapes) {
        const Deployment deployment = understood({stored(shape.file)});
        std::string all = settings_in(deployment) + notes_in(deployment);
        for (const Section& section : deployment.sections) {
            for (const auto& [key, place] : section.places) all += key + place.edit.text;
            if (section.for_other_keys) all += section.for_other_keys->edit.text;
        }
        EXPECT_THAT(all, Not(testing::ContainsRegex("hunter2|placeholder-"))) << shape.file;
    }
}

TEST(ReadFiles, an_edited_file_gives_the_changed_deployment) {
    for (const Shape& shape : kShapes) {
        SCOPED_TRACE(shape.file);
        const FileText file = stored(shape.file);
        const Deployment before = understood({file});
        std::vector<Change> changes = {
            {Scope::kBroker, Change::kVolumes, "false", "true"},
            {Scope::kBroker, "min.insync.replicas", "1", "3"},
            {Scope::kBroker, "transaction.state.log.replication.factor", "1", "4"},
            {Scope::kBroker, "unclean.leader.election.enable", "false", "true"},
            {Scope::kTopic, Change::kReplicationFactor, "1", "4"},
            {Scope::kTopic, "flush.messages", "100", "1"}};
        for (const Topic& topic : before.topics) {
            changes.push_back({Scope::kTopic, Change::kReplicationFactor, "1", "3", {topic.name}});
            if (before.sources[0].format == Format::kCompose) continue;
            changes.push_back({Scope::kTopic, "min.insync.replicas", "1", "2", {topic.name}});
            changes.push_back({Scope::kTopic, "flush.messages", "100", "2", {topic.name}});
        }
        const FileText changed = edited(file, changes);
        const Deployment after = understood({changed});
        EXPECT_EQ(settings_in(with_changes(after, {})), settings_in(with_changes(before, changes)))
            << changed.text;
        EXPECT_THAT(nodes_in(after), Not(HasSubstr("!"))) << changed.text;
    }
}

TEST(ReadFiles, the_printed_edits_of_several_fixes_can_be_applied_together) {
    const Change least{Scope::kBroker, "min.insync.replicas", "1", "3"};
    const std::vector<std::vector<Change>> fixes = {
        {least},
        {{Scope::kBroker, "log.flush.interval.messages", "9", "1"}},
        {{Scope::kBroker, "default.replication.factor", "1", "5"}, least},
        {{Scope::kBroker, Change::kVolumes, "false", "true"}},
        {{Scope::kBroker, "unclean.leader.election.enable", "false", "true"}}};
    for (const Shape& shape : kShapes) {
        const FileText file = stored(shape.file);
        const Deployment before = understood({file});
        for (unsigned chosen = 1; chosen < 1U << fixes.size(); ++chosen) {
            AuditResult result{.deployment = before, .rows = {{"crash", "One crash"}}};
            std::vector<Change> all;
            for (std::size_t i = 0; i < fixes.size(); ++i) {
                if ((chosen >> i & 1) == 0) continue;
                result.rows[0].cells.values[i] = {
                    .runs = 1, .fix = Fix{fixes[i], edits_of(fixes[i], before), ""}};
                all.insert(all.end(), fixes[i].begin(), fixes[i].end());
            }
            const auto advice = wording::advice_of(result);
            std::vector<Edit> printed = wording::shared_edits(result, advice);
            for (const wording::Advice& each : advice) {
                if (each.shares_lines) continue;
                printed.insert(printed.end(), each.fix->edits.begin(), each.fix->edits.end());
            }
            std::ranges::sort(printed, {},
                              [](const Edit& it) { return std::pair(it.line, it.kind); });
            const FileText changed = with_edits(file, printed);
            const Deployment after = with_changes(understood({changed}), {});
            const Deployment guaranteed = with_changes(before, all);
            // A topic without a number of replicas takes the new default when it is read.
            ASSERT_EQ(settings_in({.nodes = after.nodes}), settings_in({.nodes = guaranteed.nodes}))
                << changed.text;
            // The number of brokers of a single file is inferred from its replication factors.
            if (after.nodes.size() == before.nodes.size()) {
                ASSERT_EQ(nodes_in(after), nodes_in(guaranteed)) << changed.text;
            }
            ASSERT_THAT(notes_in(after), Not(HasSubstr("the same key"))) << changed.text;
        }
    }
}

TEST(ReadFiles, a_file_that_is_understood_only_in_part_is_rejected) {
    const std::string broker = "services:\n  k:\n    image: apache/kafka\n";
    const std::string strimzi = stored("mistakes/old-metadata-version.yaml").text;
    const auto in_strimzi = [&](std::string_view old, std::string_view text) {
        return std::string(strimzi).replace(strimzi.find(old), old.size(), text);
    };
    const std::pair<std::string, std::string> cases[] = {
        {stored("mistakes/msk.tf").text, "expected the output of `terraform show -json`"},
        {"cat > server.properties <<END\nbroker.id=1\nEND\n", "f:1:1: this line looks like"},
        {"broker.id=1\n{% if safe %}\nmin.insync.replicas=2\n{% endif %}\n", "f:2:1: the template"},
        {"broker.id=1\nKAFKA_MIN_INSYNC_REPLICAS=2\n", "f:2:1: this line seems to configure"},
        {broker + "    command: sed -i s/min.insync.replicas=2/x/ s; /etc/kafka/docker/run\n"
                  "    environment: [KAFKA_NODE_ID=1, 'KAFKA_PROCESS_ROLES=broker,controller']\n",
         "f:4:1: command seems to"},
        {broker + "    enviroment:\n      KAFKA_MIN_INSYNC_REPLICAS: 2\n",
         "f:5:1: enviroment seems"},
        {broker + "    command: kafka-server-start.sh /c/own\n    volumes: [./none:/c]\n",
         "cannot read ./none/own"},
        {broker + "    configs: [{source: a, target: /c/server.properties}]\n",
         "f:4:1: the settings"},
        {broker + "include: [more.yml]\n", "f:4:1: an included file"},
        {"kraft: {enabled: true}\nextraEnvVarsCM: own\n", "f:2:1: the settings are in"},
        {"zookeeper: {enabled: true}\nconfigurationOverrides: {min.insync.replicas: 2}\n",
         "f:2:1: configurationOverrides seems to configure replication"},
        {"kraft: {}\nextraConfig: |\n  a.b=1\n  {{ include \"c\" . }}\n",
         "f:4:1: extraConfig has a"},
        {in_strimzi("3.8-IV0", "'{{ v }}'"), "f:4:1: metadataVersion is not resolved"},
        {in_strimzi("config:", "configs:"), "f:4:1: spec.kafka.configs seems to configure"},
        {in_strimzi("min.insync.replicas: 2", "min: {insync: 2}"), "f:4:1: config has a list or"},
    };
    for (const auto& [text, error] : cases) EXPECT_THAT(rejection({{"f", text}}), HasSubstr(error));
}

TEST(ReadFiles, each_setting_that_is_ignored_is_listed) {
    std::string many = "broker.id=1\n";
    for (int i = 10; i < 50; ++i) many += fmt::format("vendor.option{}=1\n", i);
    const std::pair<std::string, std::string> cases[] = {
        {many, "vendor.option49."},
        {"broker.id=1\nlog.dirs=/a,/b\n", "fails as a whole: log.dirs."},
        {"broker.id=1\nmin.insync.replicas=2\nmin.insync.replicas=1\n", "loss: Line 2 of f has no"},
        {stored("mistakes/restart-policy.yml").text, "not read: restart."},
        {"services:\n  k: {image: apache/kafka, environment: [KAFKA_HEAP_OPTS=a]}\n",
         "KAFKA_HEAP_OPTS"},
        {stored("findings/strimzi.yaml").text, "not read: spec.kafka.listeners."},
        {stored("shapes/strimzi_zookeeper.yaml").text, "Secret in line 25"},
        {"kraft: {}\ncontroller: {replicaCount: 3, heapOpts: a}\n",
         "not read: controller.heapOpts."},
        {"kraft: {}\nextraConfig: a.b=1\nextraConfig: a.c=1\n", "loss: Line 2 of f has no effect"},
        {"kraft: {}\nbroker: {extraConfig: min.insync.replicas=2}\n",
         "loss: broker.extraConfig has no"},
        {"kraft: {}\nprovisioning: {topics: [{name: a}]}\n", "loss: The chart creates no topics"},
        {"kraft: {}\nimage: {tag: 4.0.0}\nextraConfig: a.b=1\n", "has no value extraConfig."},
    };
    for (const auto& [text, note] : cases) {
        EXPECT_THAT(notes_in(understood({{"f", text}})), HasSubstr(note));
    }
    EXPECT_THAT(notes_in(understood({{"f", "broker.id=1\ncorrect.horse.hunter2\n"}})),
                Not(HasSubstr("hunter2")));
}

TEST(ReadFiles, a_misspelt_key_of_strimzi_or_spring_gets_a_hint) {
    const FileText strimzi = stored("mistakes/old-metadata-version.yaml");
    const std::string spring = "spring.kafka.bootstrap-servers=a\nspring.";
    const std::pair<std::string, std::string> cases[] = {
        {replaced(strimzi, "metadataVersion", "metadataVerison").text, "metadataVersion"},
        {replaced(strimzi, "insync.replicas", "insync.replica").text, "min.insync.replicas"},
        {"apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {topicName: a, replica: 3}",
         "replicas"},
        {spring + "kafka.producer.ack=1", "acks"},
        {spring + "kafka.consumer.autoOfsetReset=none", "auto-offset-reset"},
        {spring + "kafka.producer.propertes.acks=1", "properties"},
        {spring + "kafka.producers.acks=1", "spring.kafka.producer"},
        {spring + "kafak.consumer.group-id=g", "spring.kafka.consumer"},
    };
    for (const auto& [text, meant] : cases)
        EXPECT_THAT(notes_in(understood({{"f", text}})), HasSubstr("did you mean " + meant + "?"));
    EXPECT_THAT(rejection({replaced(strimzi, "config", "conifg")}),
                HasSubstr("did you mean config?"));
    for (const Shape& shape : kShapes)
        EXPECT_THAT(notes_in(understood({stored(shape.file)})),
                    Not(HasSubstr("not read; did you")));
}

TEST(ReadFiles, a_pinned_metadata_or_protocol_version_is_kept) {
    for (const std::string& text :
         {stored("mistakes/old-metadata-version.yaml").text,
          std::string("services:\n  k:\n    image: apache/kafka:3.9.0\n"
                      "    environment: {KAFKA_INTER_BROKER_PROTOCOL_VERSION: 3.8}\n")}) {
        EXPECT_EQ(understood({{"f", text}}).metadata_version, (KafkaVersion{3, 8}));
    }
}

TEST(ReadFiles, topics_that_a_command_of_compose_creates_are_read) {
    const Deployment deployment = understood({{"f", R"(services:
  k: {image: apache/kafka}
  setup:
    image: apache/kafka
    command: |
      kafka-topics.sh --list
      kafka-topics.sh --create --topic a --replication-factor 2 --config min.insync.replicas=2
      for t in b c; do kafka-topics.sh --create --topic $$t --replication-factor=1; done
)"}});
    EXPECT_THAT(settings_in(deployment),
                HasSubstr("a:1:2 min.insync.replicas=2 created-by-setup:1:1"));
}

TEST(ReadFiles, operators_and_charts_get_more_nodes_by_an_edit) {
    const std::vector<Change> changes = {{Scope::kBroker, Change::kBrokers, "3", "5"},
                                         {Scope::kBroker, Change::kVoters, "1", "3"},
                                         {Scope::kBroker, Change::kVolumes, "false", "true"}};
    for (const char* name :
         {"findings/strimzi.yaml", "shapes/strimzi_zookeeper.yaml", "shapes/strimzi_pools.yaml",
          "shapes/chart_19.yaml", "shapes/chart_26.yaml", "shapes/chart_32.yaml"}) {
        EXPECT_EQ(nodes_in(understood({edited(stored(name), changes)})),
                  nodes_in(with_changes(understood({stored(name)}), changes)))
            << name;
    }
    EXPECT_EQ(nodes_in(understood({edited(stored("shapes/chart_32.yaml"), changes)})), "x x x x x");
}

TEST(ReadFiles, a_change_without_a_place_is_an_instruction) {
    const auto instruction = [](const FileText& file, const Change& change) {
        const auto edits = edits_of({&change, 1}, understood({file}));
        EXPECT_EQ(edits.size(), 1U);
        EXPECT_EQ(edits.at(0).kind, Edit::Kind::kManual);
        return edits.at(0).text;
    };
    const FileText file = stored("shapes/wurstmeister.yml");
    EXPECT_EQ(instruction(file, {Scope::kBroker, Change::kVoters, "1", "3"}),
              "Run 3 ZooKeeper servers, not 1");
    EXPECT_THAT(
        instruction(file, {Scope::kTopic, "flush.messages", "9", "1", {"clicks"}}),
        HasSubstr("--add-config flush.messages=1 --entity-type topics --entity-name clicks"));
    EXPECT_EQ(instruction(file, {Scope::kProducer, "acks", "1", "all"}),
              "Set acks=all in each producer");
    EXPECT_EQ(instruction({"v.yaml", "kraft: {}\nextraConfigYaml: {a.password: hunter2}\n"},
                          {Scope::kBroker, "log.flush.interval.ms", "9", "2"}),
              "In line 2 of v.yaml, set extraConfigYaml: log.flush.interval.ms: 2");
}

TEST(ReadFiles, a_file_of_no_format_is_rejected_with_its_line_and_the_formats) {
    const std::pair<std::string, std::string> cases[] = {
        {"", "f: the file is empty"},
        {"# Nothing.\n\n", "f: the file is empty"},
        {"# ZooKeeper\ndataDir=/data\npassword=hunter2\n", "f:2:1: the format is not recognised"},
        {"replicaCount: 3\nimage:\n  repository: redis\n", "f:1:1: the format is not recognised"},
        {"controller:\n  replicaCount: 2\n", "f:1:1: the format is not recognised"},
        {"services:\n  a:\n    image: \"\\qhunter2\"\n", "f:3:1: invalid YAML"},
        {"a: 1\n---\n, b: 2\n", "f:3:1: invalid YAML"},
        {"a: &a [*a]\n", "f:1:1: invalid YAML"},
        {"a: " + std::string(300, '[') + std::string(300, ']'), "nested too deeply"},
        {"kind: Kafka\nspec:\n  a: 1\n{{- if .Values.b }}\n  b: 2\n", "f:4:1: the template {{if}}"},
    };
    for (const auto& [text, error] : cases) {
        const std::string message = rejection({{"f", text}});
        EXPECT_THAT(message, HasSubstr(error));
        EXPECT_THAT(message, testing::ContainsRegex("Docker Compose; .*server.properties"));
        EXPECT_THAT(message, Not(HasSubstr("hunter2")));
    }
}

TEST(ReadFiles, aliases_and_devices_cannot_exhaust_the_memory) {
    std::string bomb = "a0: &a0 " + std::string(10'000, 'x') + "\n";
    for (int i = 1; i < 30; ++i) bomb += fmt::format("a{0}: &a{0} [*a{1}, *a{1}]\n", i, i - 1);
    EXPECT_THAT(rejection({{"f", bomb}}), HasSubstr("too large with its aliases"));
    const std::vector<std::string> endless = {"/dev/zero"};
    EXPECT_THAT(to_string(read_files(endless).error()), HasSubstr("more than 64 MiB"));
}

TEST(ReadFiles, a_value_that_matters_must_be_known_and_valid) {
    const std::string broker = "services:\n  k:\n    image: apache/kafka\n";
    const std::string strimzi = "apiVersion: kafka.strimzi.io/v1\nkind: ";
    const std::pair<std::string, std::string> cases[] = {
        {"broker.id=1\nmin.insync.replicas=${ISR:hunter2}\n",
         "f:2:1: min.insync.replicas depends on ${ISR}, which"},
        {"broker.id=1\nnum.partitions=hunter2\n",
         "f:2:1: invalid value of num.partitions; expected at least 1\n"},
        {broker + "    environment:\n      - KAFKA_DEFAULT_REPLICATION_FACTOR=$COPIES\n",
         "f:5:1: default.replication.factor depends on ${COPIES}"},
        {broker + "    env_file: none.env\n", "f:4:1: cannot read none.env"},
        {broker + "    volumes: [./none:/etc/kafka/server.properties]\n", "cannot read ./none"},
        {"services:\n  db:\n    image: postgres\n", "f:1:1: no service is a broker"},
        {strimzi + "KafkaTopic\nmetadata: {name: a}\nspec:\n  replicas: {{ .Values.copies }}\n",
         "f:5:1: replicas depends on {{.Values.copies}}"},
        {strimzi + "Kafka\nspec:\n  kafka:\n    version: 4.0.0\n", "expected its KafkaNodePools"},
        {strimzi + "KafkaConnect\nspec: {a: 1}\n", "no file has the resource of kind Kafka"},
        {"kraft: {enabled: true}\nexistingConfigmap: own\n",
         "f:2:1: the settings are in a ConfigMap"},
        {"process.roles=controller\nnode.id=1\n", "no node is a broker"},
    };
    for (const auto& [text, error] : cases) EXPECT_THAT(rejection({{"f", text}}), HasSubstr(error));
    EXPECT_THAT(notes_in(understood({stored("shapes/template.properties")})),
                HasSubstr("log.retention.hours has its default, since ${HOURS} is not resolved"));
}

TEST(ReadFiles, files_of_different_clusters_are_rejected) {
    const FileText first{"a", "broker.id=1\nzookeeper.connect=z:2181\n"};
    EXPECT_THAT(rejection({first, {"b", first.text}}),
                HasSubstr("b:1:1: a second node has the id 1"));
    EXPECT_THAT(
        rejection({first, {"b", "node.id=2\ncontroller.quorum.voters=1@a:1\n"}}),
        HasSubstr("b:2:1: controller.quorum.voters contradicts zookeeper.connect in line 2"));
    EXPECT_THAT(rejection({first, stored("findings/strimzi.yaml")}),
                HasSubstr("expected one cluster"));
}

TEST(ReadFiles, each_node_can_have_its_own_file) {
    std::vector<FileText> files;
    for (const int id : {4, 5, 6, 7}) {
        files.push_back({fmt::format("{}", id),
                         fmt::format("node.id={0}\r\nprocess.roles=broker\r\nbroker.rack=r{0}\r\n"
                                     "controller.quorum.voters=1@a:1,2@b:1,3@c:1\r\n",
                                     id)});
    }
    const Deployment deployment = understood(files);
    EXPECT_EQ(nodes_in(deployment), "b b b b c c c");
    EXPECT_EQ(deployment.nodes.at(3).rack, "r7");
    EXPECT_NE(deployment.nodes.at(4).rack, deployment.nodes.at(5).rack);
    const Change change{Scope::kBroker, "min.insync.replicas", "1", "2"};
    EXPECT_EQ(
        std::ranges::count(edits_of({&change, 1}, deployment), Edit::Kind::kInsert, &Edit::kind),
        4);
}

TEST(ReadFiles, min_insync_replicas_is_edited_where_it_differs_and_in_the_metadata_since_4_1) {
    Deployment deployment = understood({{"a", "node.id=1\nmin.insync.replicas = 2\n"},
                                        {"b", "node.id=2\nmin.insync.replicas=1\n"}});
    const Change change{Scope::kBroker, "min.insync.replicas", "1", "2"};
    const Edit of_file{Edit::Kind::kReplace, "min.insync.replicas=2", "b", 2};
    const auto edits = edits_of({&change, 1}, deployment);
    ASSERT_EQ(edits.size(), 2U);
    EXPECT_EQ(edits[0], of_file);
    EXPECT_THAT(
        edits[1].text,
        testing::EndsWith("--entity-default \\\n  --alter --add-config min.insync.replicas=2"));
    deployment.version = {4, 0};
    EXPECT_EQ(edits_of({&change, 1}, deployment), std::vector{of_file});
}

TEST(ReadFiles, a_named_volume_in_memory_is_replaced_with_a_warning) {
    const FileText file{"/nowhere/f", R"(services:
  k:
    image: confluentinc/cp-kafka
    volumes:
      - fast:/var/lib/kafka/data
volumes:
  fast:
    driver_opts: {type: tmpfs, device: tmpfs}
)"};
    const std::vector<Change> changes = {{Scope::kBroker, Change::kVolumes, "false", "true"}};
    EXPECT_EQ(nodes_in(understood({file})), "x!");
    EXPECT_EQ(understood({file}).nodes.at(0).erased_by, ErasedBy::kEachRestart);
    EXPECT_EQ(nodes_in(understood({edited(file, changes)})), "x");
    EXPECT_THAT(edited(file, changes).text, Not(HasSubstr("fast:/")));
    EXPECT_THAT(edits_of(changes, understood({file})).back().text, HasSubstr("data is not moved"));
}

TEST(ReadFiles, the_stated_number_of_brokers_applies_unless_a_file_contradicts_it) {
    const auto nodes = [](const FileText& file, std::int32_t brokers) {
        const auto read = read_texts({file}, {.stated_brokers = brokers});
        return read ? nodes_in(with_assumptions(*read)) : to_string(read.error());
    };
    const FileText topics{"t",
                          "Topic: a\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n"
                          "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,3\tIsr: 1\n"};
    EXPECT_EQ(nodes(stored("findings/server-4.x.properties"), 5), "b b b b b c c c");
    EXPECT_EQ(nodes(stored("findings/server-2.x.properties"), 2), "b b z z z");
    EXPECT_EQ(nodes(stored("findings/librdkafka.properties"), 4), "b b b b c c c");
    EXPECT_EQ(nodes(stored("findings/docker-compose.yml"), 3), "x! x! x!");
    EXPECT_EQ(nodes(topics, 4), "b b b b c c c");
    EXPECT_THAT(nodes(topics, 1), HasSubstr("--brokers: the number of brokers in the input is 2"));
    EXPECT_THAT(nodes(stored("shapes/stateful_sets.yaml"), 4), HasSubstr("is 3, not 4"));
}

TEST(ReadFiles, described_replicas_name_the_brokers) {
    const FileText topics{"t",
                          "Topic: a\tPartitionCount: 1\tReplicationFactor: 4\tConfigs: \n"
                          "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2,3,9\tIsr: 1\n"};
    std::vector<std::int32_t> brokers;
    for (const Node& node : understood({topics, stored("findings/server-4.x.properties")}).nodes) {
        if (node.roles == ProcessRoles::kBroker) brokers.push_back(node.id);
    }
    EXPECT_THAT(brokers, testing::UnorderedElementsAre(1, 2, 3, 9));
    EXPECT_THAT(rejection({topics, stored("findings/docker-compose.yml")}),
                HasSubstr("the replicas are on 4 brokers, but the cluster has fewer"));
}

TEST(ReadFiles, compose_takes_values_from_the_files_beside_it_and_from_later_ones) {
    const os::PrivateFolder folder = os::make_private_folder().value();
    std::ofstream(*folder / ".env") << "TAG=7.4.1 # Pinned.\nexport LEAST='2'\n";
    std::ofstream(*folder / "k.env")
        << "KAFKA_NUM_PARTITIONS=8\nKAFKA_MIN_INSYNC_REPLICAS=$LEAST\n";
    const Deployment deployment =
        understood({{*folder / "common.yml", "version: '3'\nnetworks:\n  shop: {}\n"},
                    {*folder / "compose.yml",
                     "services:\n  k:\n    image: confluentinc/cp-kafka:${TAG:-5.0.0}\n    "
                     "env_file: [k.env]\n"},
                    {*folder / "override.yml",
                     "services:\n  k:\n    environment:\n      KAFKA_NUM_PARTITIONS: 9\n"
                     "    volumes:\n      - data:/var/lib/kafka\n"}});
    EXPECT_EQ(deployment.version, (KafkaVersion{3, 4}));
    EXPECT_EQ(settings_in(deployment), "min.insync.replicas=2 num.partitions=9 \n");
    const Change change{Scope::kBroker, "min.insync.replicas", "2", "3"};
    EXPECT_THAT(edits_of({&change, 1}, deployment),
                testing::ElementsAre(Edit{Edit::Kind::kReplace, "KAFKA_MIN_INSYNC_REPLICAS=3",
                                          *folder / "k.env", 2}));
}

TEST(ReadFiles, a_volume_above_the_one_that_an_image_declares_does_not_keep_the_logs) {
    const auto nodes = [](const std::string& image, const std::string& volume) {
        return nodes_in(understood(
            {{"/nowhere/f", fmt::format("services:\n  k:\n    image: {}\n    volumes: ['{}']\n",
                                        image, volume)}}));
    };
    EXPECT_EQ(nodes("confluentinc/cp-kafka", "data:/var/lib/kafka/data"), "x");
    EXPECT_EQ(nodes("confluentinc/cp-kafka", "data:/var/lib/kafka"), "x!");
    EXPECT_EQ(nodes("confluentinc/cp-kafka", "/var/lib/kafka/data"), "x!");
    EXPECT_EQ(nodes("apache/kafka", "data:/var/lib/kafka/data"), "x!");
}

TEST(ReadFiles, options_of_the_command_override_the_settings) {
    const Deployment deployment = understood({{"/nowhere/f", R"(services:
  k:
    image: quay.io/strimzi/kafka:0.40.0-kafka-3.7.0
    command: [sh, -c, "bin/kafka-server-start.sh s --override min.insync.replicas=$${LEAST}"]
    environment: [LEAST=2]
)"}});
    EXPECT_EQ(deployment.version, (KafkaVersion{3, 7}));
    EXPECT_THAT(settings_in(deployment), HasSubstr("min.insync.replicas=2"));
}

}  // namespace
}  // namespace assize::scenarios::audit::read_files_test
