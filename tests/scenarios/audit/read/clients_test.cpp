// The readers of clients' settings and of descriptions of topics.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/small_cluster.h"
#include "scenarios/audit/read/read_files.h"

namespace assize::scenarios::audit {
namespace {

using model::config::Scope;
using model::config::Settings;
using ::testing::HasSubstr;
using ::testing::IsSupersetOf;
using ::testing::Not;

// Returns the deployment, which must also be one that can be simulated.
Deployment deployment_in_texts(std::vector<FileText> texts) {
    auto read = read_texts(std::move(texts));
    EXPECT_TRUE(read) << to_string(read.error());
    if (!read) return {};
    const auto cluster = small_cluster_of(*read);
    EXPECT_TRUE(cluster) << to_string(cluster.error());
    return *read;
}

std::string rejection_of_text(const std::string& path, const std::string& text) {
    const auto read = read_texts({{path, text}});
    return read ? "accepted" : to_string(read.error());
}

Settings config_of_client(const Deployment& deployment, Scope scope) {
    const auto found = std::ranges::find(deployment.clients, scope, &Client::scope);
    return found == deployment.clients.end() ? Settings{{"missing", ""}} : found->config;
}

std::string text_of_all_notes(const Deployment& deployment) {
    std::string text;
    for (const auto* notes : {&deployment.assumed, &deployment.ignored}) {
        for (const Note& note : *notes) text += fmt::format("{}: {}\n", note.line, note.text);
    }
    return text;
}

// Applies the edits for some changes, checks that the file then has them, and returns it.
std::string with_safer_clients(const FileText& file, std::vector<Change> changes = {}) {
    const Deployment before = deployment_in_texts({file});
    if (changes.empty()) {
        changes = {{Scope::kProducer, "acks", "", "all"},
                   {Scope::kProducer, "retries", "", "2147483647"},
                   {Scope::kProducer, "enable.idempotence", "", "true"},
                   {Scope::kProducer, "max.in.flight.requests.per.connection", "", "5"},
                   {Scope::kConsumer, "auto.offset.reset", "", "earliest"},
                   {Scope::kConsumer, "session.timeout.ms", "", "10000"}};
    }
    std::erase_if(changes, [&](const Change& each) {
        return std::ranges::count(before.clients, each.scope, &Client::scope) == 0;
    });
    std::vector<std::string> lines;
    std::istringstream stream(file.text);
    for (std::string line; std::getline(stream, line);) lines.push_back(line);
    const std::vector<Edit> edits = edits_of(changes, before);
    for (auto edit = edits.rbegin(); edit != edits.rend(); ++edit) {
        EXPECT_NE(edit->kind, Edit::Kind::kManual) << edit->text;
        auto at = lines.begin() + edit->line;
        if (edit->kind == Edit::Kind::kReplace) at = lines.erase(at - 1, at - 1 + edit->lines);
        lines.insert(at, edit->text);
    }
    const std::string text = fmt::format("{}\n", fmt::join(lines, "\n"));
    const Deployment after = deployment_in_texts({{file.path, text}});
    for (const Change& each : changes) {
        EXPECT_EQ(config_of_client(after, each.scope)[each.key], each.proposed) << text;
    }
    return text;
}

TEST(ClientFiles, a_misspelt_key_without_a_dot_is_reported_but_not_printed) {
    const std::string notes = text_of_all_notes(deployment_in_texts(
        {{"producer.properties", "linger.ms=5\nbatch.size=100\nack=1\nretry=0\nhunter2=x\n"}}));
    EXPECT_THAT(notes, HasSubstr("3: Kafka ignores an unknown key; did you mean acks?"));
    EXPECT_THAT(notes, HasSubstr("4: Kafka ignores an unknown key; did you mean retries?"));
    EXPECT_THAT(notes, HasSubstr("without a setting of Kafka: line 5."));
    EXPECT_THAT(notes, Not(HasSubstr("hunter2")));
}

TEST(ClientFiles, a_comment_after_a_value_and_a_scenario_get_a_hint) {
    EXPECT_THAT(rejection_of_text("producer.properties", "linger.ms=5 # short\n"),
                HasSubstr("A comment needs its own line"));
    EXPECT_THAT(rejection_of_text("my.toml", "[[topic]]\nname = \"t\"\n"), HasSubstr("assize run"));
}

TEST(JavaClientFile, has_a_producer_a_consumer_or_both) {
    const auto clients = [](const char* text) {
        return deployment_in_texts({{"client.properties", text}});
    };
    EXPECT_EQ(clients("acks=1\nrequest.timeout.ms=5000\n").clients.size(), 1U);
    EXPECT_EQ(clients("group.id=g\n").clients.at(0).scope, Scope::kConsumer);
    EXPECT_EQ(clients("bootstrap.servers=a:1\n").clients.size(), 2U);
    const Deployment both = clients("acks=1\ngroup.id=${GROUP}\nrequest.timeout.ms=5000\n");
    EXPECT_EQ(config_of_client(both, Scope::kProducer),
              (Settings{{"acks", "1"}, {"request.timeout.ms", "5000"}}));
    EXPECT_EQ(config_of_client(both, Scope::kConsumer),
              (Settings{{"group.id", "variable"}, {"request.timeout.ms", "5000"}}));
    EXPECT_THAT(text_of_all_notes(clients("bootstrap.servers=a:1\nmin.insync.replicas=2\n")),
                HasSubstr("2: min.insync.replicas is a key of topics"));
    with_safer_clients({"c.properties", "acks : 1\ngroup.id=g\nretries=\\\n  0\n"});
}

TEST(JavaClientFile, is_rejected_if_it_is_invalid_or_of_a_framework_with_other_defaults) {
    EXPECT_THAT(rejection_of_text("p", "linger.ms=1\nacks=2\n"), HasSubstr("p:2:1: invalid value"));
    EXPECT_THAT(rejection_of_text("p", "acks=${ACKS}\n"), HasSubstr("${ACKS}"));
    for (const char* text : {"bootstrap.servers=a:1\napplication.id=counts\n",
                             "bootstrap.servers=a:1\ngroup.id=connect\nkey.converter=Json\n"}) {
        EXPECT_THAT(rejection_of_text("p", text), HasSubstr("not recognised"));
    }
}

TEST(ClientFiles, are_rejected_if_only_a_part_of_them_is_understood) {
    const std::pair<const char*, const char*> cases[] = {
        {"bootstrap.servers=a:1\nproducer.acks=0\n", "p:2:1: producer.acks is a key of an app"},
        {"[default]\nbootstrap.servers=a:1\n[producer]\nacks=0\n", "p:1:1: this line is not"},
        {"acks=1\nexport RETRIES=0\n", "p:2:1: this line is not"},
        {"# Usage\n\nWrite this:\nspring.kafka.producer.acks=1\n", "p:3:1: this line is not"},
        {"bootstrap.servers=a:1\nlog.dirs=/a\nbroker.id=1\n", "not recognised"}};
    for (const auto& [text, error] : cases)
        EXPECT_THAT(rejection_of_text("p", text), HasSubstr(error));
}

TEST(ClientFiles, list_each_setting_that_is_ignored) {
    const std::pair<const char*, const char*> cases[] = {
        {"acks=1\nssl.key.password=a\n", "ssl.key.password"},
        {"metadata.broker.list=a\nsasl.username=a\n", "sasl.username"},
        {"acks=0\nacks=1\n", "Line 1 of p has no effect"},
        {"spring.kafka.listener.ack-mode=manual\n", "spring.kafka.listener.ack-mode"},
        {"spring.kafka.producer.key-serializer=A\n", "spring.kafka.producer.key-serializer"},
        {"spring.kafka.streams.replication-factor=1\n", "Kafka Streams is not simulated"}};
    for (const auto& [text, note] : cases) {
        EXPECT_THAT(text_of_all_notes(deployment_in_texts({{"p", text}})), HasSubstr(note));
    }
}

TEST(ClientFiles, leave_no_secret_in_the_deployment) {
    for (const FileText& file : std::vector<FileText>{
             {"java",
              "acks=1\nssl.key.password=hunter2\nsasl.jaas.config=M required \\\n"
              "username=\"u\"\npassword=\"hunter2\";\nbasic.auth.user.info=u:hunter2\n"},
             {"c",
              "metadata.broker.list=u:hunter2@a\nsasl.password=hunter2\nssl.key.pem=hunter2\n"},
             {"application.yml",
              "spring:\n  kafka:\n    producer.ssl.key-password: hunter2\n"
              "    properties:\n      sasl.jaas.config: ${J:hunter2}\n"}}) {
        const Deployment read = deployment_in_texts({file});
        std::string all = text_of_all_notes(read);
        for (const Client& client : read.clients) all += ::testing::PrintToString(client.config);
        for (const Section& section : read.sections) {
            for (const auto& [key, place] : section.places) all += key + place.edit.text;
        }
        EXPECT_THAT(all, Not(HasSubstr("hunter2")));
    }
}

TEST(LibrdkafkaFile, has_its_own_names_units_and_defaults) {
    const FileText file{"sensor.conf",
                        "metadata.broker.list = a:1\nrequest.required.acks = 1\n"
                        "message.send.max.retries = 4\nmessage.timeout.ms = 5000\n"
                        "queue.buffering.max.ms = 0.5\nqueue.buffering.max.kbytes = 2048\n"
                        "batch.num.messages = 2000\n"};
    const Deployment read = deployment_in_texts({file});
    ASSERT_EQ(read.clients.size(), 1U);
    EXPECT_EQ(read.sources[0].format, Format::kLibrdkafka);
    EXPECT_THAT(read.clients[0].config,
                IsSupersetOf(Settings{{"acks", "1"},
                                      {"retries", "4"},
                                      {"enable.idempotence", "false"},
                                      {"max.in.flight.requests.per.connection", "1000000"},
                                      {"delivery.timeout.ms", "5000"},
                                      {"request.timeout.ms", "5000"},
                                      {"linger.ms", "0"},
                                      {"buffer.memory", "2097152"}}));
    EXPECT_THAT(text_of_all_notes(read), HasSubstr("not simulated: batch.num.messages"));
    EXPECT_THAT(with_safer_clients(file), HasSubstr("request.required.acks = all\n"));
    const Deployment transactional =
        deployment_in_texts({{"librdkafka.conf", "transactional.id=t\nmessage.timeout.ms=0\n"}});
    EXPECT_THAT(config_of_client(transactional, Scope::kProducer),
                IsSupersetOf(Settings{{"enable.idempotence", "true"},
                                      {"max.in.flight.requests.per.connection", "5"},
                                      {"delivery.timeout.ms", "2147483647"}}));
}

TEST(LibrdkafkaFile, has_a_consumer_that_stores_offsets_before_it_processes_records) {
    const FileText file{"c.conf",
                        "group.id=g\nauto.offset.reset=smallest\nfetch.wait.max.ms=100\n"
                        "partition.assignment.strategy=cooperative-sticky\n"};
    EXPECT_THAT(config_of_client(deployment_in_texts({file}), Scope::kConsumer),
                IsSupersetOf(Settings{{"auto.offset.reset", "earliest"},
                                      {"fetch.max.wait.ms", "100"},
                                      {"isolation.level", "read_committed"},
                                      {Client::kAutoOffsetStore, "true"}}));
    EXPECT_THAT(
        with_safer_clients(file, {{Scope::kConsumer, Client::kAutoOffsetStore, "", "false"}}),
        HasSubstr("# The application stores each offset"));
}

TEST(LibrdkafkaFile, can_have_a_prefix_before_the_keys_of_topics) {
    const FileText file{
        "p", "acks=all\ntopic.request.required.acks=1\ntopic.metadata.refresh.interval.ms=7\n"};
    EXPECT_THAT(config_of_client(deployment_in_texts({file}), Scope::kProducer),
                IsSupersetOf(Settings{{"acks", "1"}, {"metadata.max.age.ms", "7"}}));
    EXPECT_THAT(with_safer_clients(file), HasSubstr("topic.request.required.acks=all"));
}

TEST(SpringBootFile, has_the_client_that_a_common_property_belongs_to) {
    const auto config = [](const std::string& common, const std::string& own, Scope scope) {
        const std::string text =
            fmt::format("spring.kafka.properties.{}\nspring.kafka.{}\n", common, own);
        return config_of_client(deployment_in_texts({{"application.properties", text}}), scope);
    };
    EXPECT_EQ(config("acks=1", "consumer.group-id=g", Scope::kProducer)["acks"], "1");
    EXPECT_EQ(config("max.poll.records=7", "producer.acks=1", Scope::kConsumer)["max.poll.records"],
              "7");
    EXPECT_TRUE(
        config("request.timeout.ms=900", "producer.acks=1", Scope::kConsumer).contains("missing"));
}

TEST(SpringBootFile, is_bound_as_spring_binds_it) {
    const Deployment read = deployment_in_texts({{"application.yml", R"(
app.tries: 7
app.version: @project.version@
spring:
  kafka:
    properties: {acks: 0, session.timeout.ms: 20000, retry.backoff.ms: 1}
    producer:
      acks: ${ACKS:1}
      retries: ${app.tries:0}
      batchSize: 32KB
      enable-idempotence: true
      properties:
        "[retry.backoff.ms]": 2
        linger:
          ms: 3
        spring.json.add.type.headers: false
    consumer:
      group_id: ${spring.application.name}
      isolation-level: READ-COMMITTED
      heartbeat-interval: 2s
      fetch-max-wait: PT0.1S
    listener.ack-mode: manual
)"}});
    EXPECT_EQ(config_of_client(read, Scope::kProducer), (Settings{{"acks", "1"},
                                                                  {"retries", "7"},
                                                                  {"batch.size", "32768"},
                                                                  {"retry.backoff.ms", "2"},
                                                                  {"linger.ms", "3"}}));
    EXPECT_EQ(config_of_client(read, Scope::kConsumer),
              (Settings{{"enable.auto.commit", "false"},
                        {"group.id", "variable"},
                        {"isolation.level", "read_committed"},
                        {"heartbeat.interval.ms", "2000"},
                        {"fetch.max.wait.ms", "100"},
                        {"session.timeout.ms", "20000"},
                        {"retry.backoff.ms", "1"}}));
    EXPECT_THAT(text_of_all_notes(read),
                HasSubstr("11: spring.kafka.producer.enable-idempotence has no effect"));
    EXPECT_THAT(text_of_all_notes(read), HasSubstr("have their defaults: ACKS."));
    EXPECT_THAT(rejection_of_text("a.properties", "a=${a}\nspring.kafka.producer.acks=${a}\n"),
                HasSubstr("a.properties:2:1: acks depends on ${a}"));
}

TEST(SpringBootFile, has_the_settings_of_its_active_profiles) {
    const auto acks = [](std::vector<FileText> files) {
        return config_of_client(deployment_in_texts(std::move(files)), Scope::kProducer)["acks"];
    };
    const std::string documents =
        "spring.kafka.producer.acks: 0\n---\nspring.config.activate.on-profile: prod & !eu\n"
        "spring.kafka.producer.acks: all\n";
    EXPECT_EQ(acks({{"a.yml", documents}}), "0");
    EXPECT_EQ(acks({{"a.yml", "spring.profiles.active: ${P:prod}\n" + documents}}), "all");
    EXPECT_EQ(acks({{"a.yml", "spring.profiles.active: [prod, eu]\n" + documents}}), "0");
    EXPECT_THAT(text_of_all_notes(deployment_in_texts({{"a.yml", documents}})),
                HasSubstr("3: The profile prod & !eu is not active"));
    EXPECT_EQ(acks({{"a.properties",
                     "spring.kafka.producer.acks=1\n#---\nspring.profiles=dev\n"
                     "spring.kafka.producer.acks=0\n"}}),
              "1");
    const FileText dev{"application-dev.properties", "spring.kafka.producer.acks=0\n"};
    const FileText prod{"application-prod.properties", "spring.kafka.producer.acks=1\n"};
    const FileText base{"application.yml", "spring.profiles.active: dev\n"};
    EXPECT_EQ(acks({dev, prod, base}), "0");
    EXPECT_EQ(acks({prod}), "1");
    EXPECT_THAT(rejection_of_text(base.path, base.text), HasSubstr("below spring.kafka"));
}

TEST(SpringBootFile, is_edited_in_its_own_shape) {
    EXPECT_EQ(with_safer_clients({"application.yml", R"(spring:
  kafka:
    consumer:
      group-id: g
    producer:
      acks: ${ACKS:1}
server.port: 80
)"}),
              R"(spring:
  kafka:
    consumer:
      group-id: g
      auto-offset-reset: earliest
      properties:
        session.timeout.ms: 10000
    producer:
      acks: all
      properties:
        enable.idempotence: true
        max.in.flight.requests.per.connection: 5
      retries: 2147483647
server.port: 80
)");
    with_safer_clients({"a.yml", "spring:\n  kafka:\n    bootstrap-servers:\n    - a:1\n"});
    with_safer_clients({"a.yml", "spring.kafka.bootstrap-servers: a:1\n"});
    with_safer_clients({"a.yml", "spring.kafka:\n  producer.acks: 1\n  producer.retries: 0\n"});
    with_safer_clients(
        {"a.properties",
         "spring.kafka.properties[acks]=1\n#---\nspring.profiles=dev\nspring.a=1\n"});
}

TEST(TopicDescriptionsFile, shows_whether_the_cluster_can_have_eligible_leader_replicas) {
    const auto has_them = [](const std::string& elr) {
        const std::string text = fmt::format(
            "Topic: t PartitionCount: 1 ReplicationFactor: 1 Configs:\n"
            "\tTopic: t\tPartition: 0\tLeader: 7\tReplicas: 7\tIsr: 7\t"
            "Elr: {0}\tLastKnownElr: {0}\n",
            elr);
        return with_assumptions(deployment_in_texts({{"topics.txt", text}})).has_eligible_leaders();
    };
    EXPECT_TRUE(has_them(""));
    EXPECT_FALSE(has_them("N/A"));
}

TEST(TopicDescriptionsFile, is_read_in_the_layout_of_each_release) {
    const Deployment read = deployment_in_texts({{"topics.txt", R"($ kafka-topics --describe
Topic:old	PartitionCount:1	ReplicationFactor:2	Configs:	MarkedForDeletion:true
	Topic: old	Partition: 0	Leader: -1	Replicas: 0,7	Isr: 7
Topic: t  PartitionCount: 1  ReplicationFactor: 3  Configs: cleanup.policy=compact,delete,flush.ms=2
  Topic: t Partition: 0 Leader: 0 Replicas: 7,9,0 Isr: 0,7,9 Adding Replicas: 9 Removing Replicas: 0
Topic: new	TopicId: XJsEDRJttT9Y9WF6gGm2EA	PartitionCount: 2	ReplicationFactor: 1	Configs:
	Topic: new	Partition: 0	Leader: none	Replicas: 9	Isr: 	Elr: 9	LastKnownElr: 9
	Topic: new	Partition: 1	Leader: 7	Replicas: 7	Isr: 7	Elr: N/A	LastKnownElr: N/A
)"}});
    using Replicas = std::vector<std::vector<std::int32_t>>;
    ASSERT_EQ(read.topics.size(), 3U);
    EXPECT_EQ(read.topics[0].assignment, (Replicas{{0, 7}}));
    EXPECT_EQ(read.topics[1].replication_factor, 2);
    EXPECT_EQ(read.topics[1].config,
              (Settings{{"cleanup.policy", "compact,delete"}, {"flush.ms", "2"}}));
    EXPECT_EQ(read.topics[2].assignment, (Replicas{{9}, {7}}));
    EXPECT_EQ(read.nodes.size(), 3U);
    EXPECT_THAT(text_of_all_notes(read), HasSubstr("out of sync in 2 of the partitions"));
    const Change change{Scope::kTopic, "min.insync.replicas", "1", "2", {"old"}};
    EXPECT_THAT(edits_of({&change, 1}, read).at(0).text,
                HasSubstr("min.insync.replicas=2 --entity-type topics --entity-name old"));
}

TEST(TopicDescriptionsFile, is_rejected_if_it_is_incomplete) {
    const std::string topic = "Topic: t PartitionCount: 2 ReplicationFactor: 1 Configs:\n";
    const std::string partition = " Topic: t Partition: 0 Leader: 1 Replicas: ";
    EXPECT_THAT(rejection_of_text("f", topic + partition + "1 Isr: 1\n"),
                HasSubstr("f:1:1: expected 2 partitions of t, but 1 follow"));
    EXPECT_THAT(rejection_of_text("f", topic + partition + "1,x\n"), HasSubstr("f:2:1: expected"));
    for (const char* line : {"min.insync.replicas=1\n", "Error while executing topic command\n"}) {
        EXPECT_THAT(rejection_of_text("f", topic + line),
                    HasSubstr("f:2:1: expected a whole line"));
    }
    EXPECT_THAT(rejection_of_text("f", partition + "1\n"), HasSubstr("f:1:1: expected a line"));
}

}  // namespace
}  // namespace assize::scenarios::audit
