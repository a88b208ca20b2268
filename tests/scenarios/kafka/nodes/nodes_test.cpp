#include "scenarios/kafka/nodes/nodes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <poll.h>

#include <csignal>
#include <cstdlib>
#include <set>

#include "scenarios/kafka/clients/java_clients.h"
#include "scenarios/kafka/nodes/formatted_disk.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/permissions.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/private_folder.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {
namespace {

namespace fs = std::filesystem;
using model::ClusterConfig;
using model::config::Settings;

/// Answers for its version, formats a disk, or runs as a node until it gets a signal.
constexpr std::string_view kFakeJava = R"(#!/bin/sh
PATH=/usr/bin:/bin
echo "$*" >>"$XDG_CACHE_HOME/calls"
case "$*" in
    --version) echo "openjdk $FAKE_JAVA 2025-04-15" ;;
    *group.version=0*) echo "no such feature"; exit 1 ;;
    *StorageTool*) mkdir disk; touch disk/bootstrap.checkpoint disk/meta.properties ;;
    *) echo "Kafka Server started: pid $$ options [$JAVA_TOOL_OPTIONS]"; exec sleep 600 ;;
esac
)";

/// A machine whose PATH has only the fake Java, and whose cache is empty.
class NodesWithFakeJava : public testing::Test {
protected:
    NodesWithFakeJava() {
        add_program("java", kFakeJava);
        for (const char* name : {"kafka_2.13-4.4.0-test.jar", "kafka_2.13-4.4.0.jar", "NOTICE"}) {
            EXPECT_TRUE(os::write_whole_file(root_ / "kafka/libs" / name, ""));
        }
        set("PATH", root_ / "bin");
        set("XDG_CACHE_HOME", root_);
        set("JAVA_HOME", "");
        set("FAKE_JAVA", "17.0.15");
    }
    ~NodesWithFakeJava() override {
        for (const auto& [name, value] : before_) {
            value ? setenv(name.c_str(), value->c_str(), 1) : unsetenv(name.c_str());
        }
    }

    void set(const char* name, const std::string& value) {
        const char* old = std::getenv(name);
        before_.emplace(name, old ? std::optional<std::string>(old) : std::nullopt);
        setenv(name, value.c_str(), 1);
    }
    void add_program(const char* name, std::string_view text) {
        EXPECT_TRUE(os::write_whole_file(root_ / "bin" / name, text));
        fs::permissions(root_ / "bin" / name, fs::perms::owner_all);
    }
    std::string error_of(const KafkaChoice& choice, const ClusterConfig& cluster = one_node()) {
        const auto found = find_distribution(choice, cluster);
        return found ? "" : found.error();
    }
    auto prepare(const ClusterConfig& cluster) {
        return Nodes::prepare(find_distribution({.folder = root_ / "kafka"}, cluster).value(),
                              cluster, root_ / "run");
    }
    /// Starts the node, and returns the process id that it has logged.
    static pid_t start(NodeProcess& node) {
        const std::string before = node.end_of_log();
        EXPECT_TRUE(node.start());
        while (node.end_of_log() == before && node.is_running()) poll(nullptr, 0, 2);
        const std::string log = node.end_of_log();
        return std::stoi(log.substr(log.rfind("pid ") + 4));
    }
    static void await_end(NodeProcess& node) {
        while (node.is_running()) poll(nullptr, 0, 2);
    }
    std::string text_of(const fs::path& file) { return os::read_whole_file(root_ / file).value(); }
    static ClusterConfig one_node() { return ClusterConfig::combined(1); }

    const os::PrivateFolder folder_ = os::make_private_folder().value();
    const fs::path root_ = *folder_;
    std::map<std::string, std::optional<std::string>> before_;
};

testing::AssertionResult mentions(const std::string& text, std::string_view part) {
    return testing::AssertionResult(text.find(part) != text.npos) << part << " in: " << text;
}

Distribution release(std::string version) {
    return {
        .version = std::move(version), .java = {}, .java_version = {}, .jars = {}, .derived = {}};
}

TEST(KafkaChoice, is_a_version_with_three_numbers_or_else_a_folder) {
    EXPECT_EQ(parse_kafka_choice("kafka:4.4.0"), KafkaChoice{.version = "4.4.0"});
    EXPECT_EQ(parse_kafka_choice("kafka:4.5.0-rc1"), KafkaChoice{.version = "4.5.0-rc1"});
    EXPECT_EQ(parse_kafka_choice("kafka:4.4.0/libs"), KafkaChoice{.folder = "4.4.0/libs"});
    EXPECT_EQ(parse_kafka_choice("kafka:4.4"), KafkaChoice{.folder = "4.4"});
    EXPECT_EQ(to_string(parse_kafka_choice("java:4.4.0", true).value()), "java:4.4.0");
    EXPECT_FALSE(parse_kafka_choice("kafka:4.4.0", true));
    for (const char* text : {"", "kafka:", "4.4.0", "localhost:9092"}) {
        EXPECT_FALSE(parse_kafka_choice(text)) << text;
    }
}

TEST_F(NodesWithFakeJava, a_distribution_has_the_version_of_its_broker_jar) {
    for (const char* folder : {"kafka", "kafka/libs"}) {
        const Distribution found =
            find_distribution({.folder = root_ / folder}, one_node()).value();
        EXPECT_EQ(found.version, "4.4.0");
        EXPECT_EQ(found.java_version, "17.0.15");
        EXPECT_EQ(found.jars.size(), 2U);
    }
}

TEST_F(NodesWithFakeJava, the_cache_of_a_release_follows_from_the_content_of_its_jars) {
    const auto cache_of = [&](const char* folder) {
        return find_distribution({.folder = root_ / folder}, one_node()).value().derived;
    };
    const auto first = cache_of("kafka");
    std::filesystem::copy(root_ / "kafka", root_ / "moved",
                          std::filesystem::copy_options::recursive);
    EXPECT_EQ(cache_of("moved"), first);
    const auto jar =
        find_distribution({.folder = root_ / "moved"}, one_node()).value().jars.front();
    const auto date = std::filesystem::last_write_time(jar);
    EXPECT_TRUE(os::write_whole_file(jar, "another build"));
    std::filesystem::last_write_time(jar, date);
    EXPECT_NE(cache_of("moved"), first);
}

TEST_F(NodesWithFakeJava, the_fingerprint_of_a_jdk_ignores_comments_and_unused_files) {
    const auto sums_with = [&](const char* file, const char* text) {
        EXPECT_TRUE(os::write_whole_file(root_ / "jdk" / file, text));
        return find_jdk(root_ / "jdk/bin/java").value_or(Jdk()).sums;
    };
    EXPECT_TRUE(sums_with("bin/java", "").empty());
    sums_with("lib/modules", "classes");
    const char* settings = "conf/security/java.security";
    auto first = sums_with(settings, "# A comment.\n\na=1\n");
    EXPECT_EQ(sums_with(settings, "a=1\n"), first);
    EXPECT_EQ(sums_with("lib/security/cacerts", "new certificates"), first);
    auto changed = sums_with(settings, "a=2\n");
    EXPECT_NE(changed["jdk_settings"], first["jdk_settings"]);
    EXPECT_EQ(changed["jdk"], first["jdk"]);
    EXPECT_NE(sums_with("lib/modules", "patched")["jdk"], first["jdk"]);
}

TEST_F(NodesWithFakeJava, two_versions_of_one_jar_of_kafka_are_rejected) {
    for (const char* name : {"kafka-storage-4.4.0.jar", "kafka-storage-api-4.4.0.jar"})
        EXPECT_TRUE(os::write_whole_file(root_ / "kafka/libs" / name, ""));
    EXPECT_EQ(error_of({.folder = root_ / "kafka"}), "");
    EXPECT_TRUE(os::write_whole_file(root_ / "kafka/libs/kafka-storage-4.4.1-SNAPSHOT.jar", ""));
    EXPECT_TRUE(mentions(error_of({.folder = root_ / "kafka"}),
                         "both kafka-storage-4.4.0.jar and kafka-storage-4.4.1-SNAPSHOT.jar"));
}

TEST_F(NodesWithFakeJava, a_missing_class_is_not_blamed_on_the_features) {
    add_program("java", R"(#!/bin/sh
[ "$1" != --version ] || { echo openjdk 17.0.15; exit; }
echo java.lang.ClassNotFoundException: LogConfig; exit 1
)");
    const auto nodes = prepare(one_node());
    ASSERT_FALSE(nodes);
    EXPECT_TRUE(mentions(nodes.error(), "libs` is missing or damaged"));
}

TEST_F(NodesWithFakeJava, the_version_of_java_is_found_among_other_lines) {
    set("JAVA_TOOL_OPTIONS", "-XX:+Invalid");
    add_program("java", R"(#!/bin/sh
[ -z "$JAVA_TOOL_OPTIONS" ] || exit 1
echo "[0.026s][info][gc] Using G1"
echo "java is started by a wrapper"
echo "java 21.0.2 2024-01-16 LTS"
)");
    EXPECT_EQ(find_distribution({.folder = root_ / "kafka"}, one_node()).value().java_version,
              "21.0.2");
    for (const char* program : {"#!/bin/sh\nexit 1\n", "#!/bin/sh\necho Using 99 threads\n"}) {
        add_program("java", program);
        EXPECT_TRUE(mentions(error_of({.folder = root_ / "kafka"}), "version of Java is unknown"));
    }
}

TEST_F(NodesWithFakeJava, an_error_names_the_part_that_is_missing) {
    const KafkaChoice version{.version = "4.4.0"};
    EXPECT_TRUE(mentions(error_of({.folder = root_ / "none"}), "no kafka_2.13-VERSION.jar"));
    EXPECT_TRUE(mentions(error_of(version, ClusterConfig::with_zookeeper(1, 1)), "kafka:3.9.2"));
    EXPECT_TRUE(mentions(error_of({.version = "3.4.1"}), "3.5 or later"));
    EXPECT_TRUE(mentions(error_of(version), "Maven is missing"));
    EXPECT_TRUE(mentions(error_of(version), "--on kafka:FOLDER"));
    add_program("mvn", "#!/bin/sh\necho Unknown host; exit 1\n");
    EXPECT_TRUE(mentions(error_of(version), "the network is missing"));
    EXPECT_TRUE(mentions(error_of(version), "Unknown host"));
    set("FAKE_JAVA", "11.0.2");
    EXPECT_TRUE(mentions(error_of(version), "needs Java 17"));
    set("JAVA_HOME", root_ / "none");
    EXPECT_TRUE(mentions(error_of(version), "correct JAVA_HOME"));
    set("JAVA_HOME", "");
    set("PATH", root_);
    EXPECT_TRUE(mentions(error_of(version), "Java is missing"));
}

TEST_F(NodesWithFakeJava, only_a_complete_download_is_kept_and_it_needs_maven_only_once) {
    add_program("mvn", "#!/bin/sh\n: >kafka_2.13-4.4.9.jar; exit 1\n");
    EXPECT_NE(error_of({.version = "4.4.9"}), "");
    EXPECT_NE(error_of({.version = "4.4.9"}), "");
    add_program("mvn", "#!/bin/sh\n: >kafka_2.13-4.4.9.jar\n");
    EXPECT_EQ(error_of({.version = "4.4.9"}), "");
    EXPECT_TRUE(mentions(text_of("assize/jars-4.4.9/pom.xml"), "${kafka.version}"));
    fs::remove(root_ / "bin/mvn");
    EXPECT_EQ(error_of({.version = "4.4.9"}), "");
}

TEST_F(NodesWithFakeJava, a_comma_in_the_metadata_folder_does_not_lead_out_of_the_run) {
    ClusterConfig cluster = one_node();
    cluster.settings["metadata.log.dir"] = "/a," + (root_ / "outside").string();
    const auto nodes = prepare(cluster).value();
    start(nodes->node(cluster.nodes.front().name()));
    EXPECT_FALSE(fs::exists(root_ / "outside"));
}

TEST(SettingsForJava, have_no_login_module) {
    Settings passed{{"acks", "1"}, {"linger.ms", "5"}, {"sasl.jaas.config", "a.Module required;"}};
    sim::Simulation simulation({});
    simulation.add_host({.name = "client"}).start("client", [&](sim::Fiber& fiber) {
        passed = settings_for_java(fiber, model::config::Scope::kProducer, passed, {});
    });
    simulation.run_until(simulation.now() + sim::Duration::seconds(1));
    EXPECT_FALSE(passed.contains("sasl.jaas.config"));
    EXPECT_TRUE(passed.contains("acks") && passed.contains("linger.ms"));
}

TEST(RealAddresses, two_runs_share_no_port_and_each_pair_of_nodes_has_its_own_address) {
    const ClusterConfig cluster = ClusterConfig::with_zookeeper(1, 2);
    const Addresses first = Addresses::reserve(cluster).value();
    const Addresses second = Addresses::reserve(cluster).value();
    std::set<int> ports;
    for (int i = 0; i < 5; ++i) ports.insert({first.port(Service(i)), second.port(Service(i))});
    EXPECT_EQ(ports.size(), 10U);
    EXPECT_TRUE(
        first.hosts_file("broker-1")
            .starts_with("127.1.1.1 broker-1\n127.1.1.2 zookeeper-1\n127.1.1.3 zookeeper-2\n"));
    EXPECT_TRUE(
        first.hosts_file("zookeeper-1")
            .starts_with("127.1.2.1 broker-1\n127.2.0.2 zookeeper-1\n127.1.2.3 zookeeper-2\n"));
}

TEST(RealSettings, a_node_has_those_of_the_cluster_overridden_by_its_own) {
    ClusterConfig cluster = ClusterConfig::combined(2);
    cluster.settings = {{"min.insync.replicas", "2"}, {"num.io.threads", "9"}};
    cluster.nodes[1].settings = {
        {"min.insync.replicas", "1"}, {"log.dirs", "/a,/b"}, {"metadata.log.dir", "/b"}};
    cluster.nodes[1].rack = "east";
    const Addresses addresses = Addresses::reserve(cluster).value();
    Settings file = kafka_settings(cluster, cluster.nodes[1], addresses);
    EXPECT_EQ(file["min.insync.replicas"], "1");
    EXPECT_EQ(file["num.io.threads"], "9");
    EXPECT_EQ(file["broker.rack"], "east");
    EXPECT_EQ(file["process.roles"], "broker,controller");
    EXPECT_EQ(file["log.dirs"], "./data/broker-2/a,./data/broker-2/b");
    EXPECT_EQ(file["metadata.log.dir"], "./data/broker-2/b");
    EXPECT_EQ(file["controller.quorum.voters"],
              fmt::format("1@broker-1:{0},2@broker-2:{0}", addresses.port(Service::kController)));
}

TEST(RealSettings, a_plan_cannot_aim_a_node_at_another_cluster_folder_or_class) {
    for (ClusterConfig cluster :
         {ClusterConfig::separate(1, 1), ClusterConfig::with_zookeeper(1, 1)}) {
        cluster.settings = {{"listeners", "PLAINTEXT://foreign:9092"},
                            {"advertised.listeners", "PLAINTEXT://foreign:9092"},
                            {"controller.quorum.voters", "1@foreign:9093"},
                            {"controller.quorum.bootstrap.servers", "foreign:9093"},
                            {"zookeeper.connect", "foreign:2181"},
                            {"host.name", "foreign"},
                            {"kafka.csv.metrics.dir", "/foreign"},
                            {"metric.reporters", "foreign.Reporter"},
                            {"config.providers", "foreign"},
                            {"principal.builder.class", "foreign.Builder"},
                            {"create.topic.policy.class.name", "foreign.Policy"},
                            {"remote.log.storage.manager.class.path", "/foreign"},
                            {"x\nlog.dirs", "/foreign"}};
        const Addresses addresses = Addresses::reserve(cluster).value();
        for (const model::NodeConfig& node : cluster.nodes) {
            const Settings file = kafka_settings(cluster, node, addresses);
            EXPECT_FALSE(mentions(properties_text(file), "foreign"));
            EXPECT_TRUE(mentions(file.at("listeners"), "://127.2.0."));
        }
        EXPECT_TRUE(rejected_settings(cluster).empty());
        cluster.nodes[0].settings = {{"advertised.listeners", "PLAINTEXT://foreign:9092"}};
        EXPECT_TRUE(
            mentions(rejected_settings(cluster).at(0), "`advertised.listeners` of broker-1"));
    }
}

TEST(RealSettings, a_node_gets_only_the_class_that_the_command_line_allows) {
    ClusterConfig cluster = ClusterConfig::combined(1);
    cluster.settings = {{"metric.reporters", "a.Reporter"}, {"config.providers", "a"}};
    permissions().settings = {"metric.reporters"};
    Settings file = kafka_settings(cluster, cluster.nodes[0], Addresses::reserve(cluster).value());
    permissions().settings.clear();
    EXPECT_EQ(file["metric.reporters"], "a.Reporter");
    EXPECT_FALSE(file.contains("config.providers"));
}

TEST(RealSettings, a_path_of_the_plan_stays_inside_the_data_folder_of_the_node) {
    ClusterConfig cluster = ClusterConfig::combined(1);
    cluster.settings = {
        {"log.dir", "/../etc"}, {"log.dirs", "/../etc"}, {"metadata.log.dir", "../../metadata"}};
    Settings file = kafka_settings(cluster, cluster.nodes[0], Addresses::reserve(cluster).value());
    EXPECT_EQ(file["log.dirs"], "./data/broker-1/etc");
    EXPECT_EQ(file["metadata.log.dir"], "./data/broker-1/metadata");
    EXPECT_FALSE(file.contains("log.dir"));
}

TEST(RealSettings, zookeeper_keeps_its_data_in_a_folder_of_its_own) {
    const ClusterConfig cluster = ClusterConfig::with_zookeeper(1, 1);
    EXPECT_EQ(zookeeper_settings(cluster, 1, Addresses::reserve(cluster).value()).at("dataDir"),
              "./data/zookeeper-1/zookeeper");
}

TEST(RealSettings, a_value_cannot_begin_another_line) {
    EXPECT_EQ(properties_text({{"a", "x\nlog.dirs=/\\"}, {"b=", " y"}}),
              "a=x\\u000alog.dirs=/\\\\\nb\\==\\ y\n");
}

TEST(RealSettings, features_are_those_of_the_model_as_far_as_the_release_has_them) {
    ClusterConfig cluster = ClusterConfig::combined(1);
    cluster.features = {{"transaction.version", 0}};
    EXPECT_EQ(fmt::to_string(fmt::join(feature_arguments(cluster, release("4.4.0")), " ")),
              "--feature share.version=0 --feature streams.version=0 "
              "--feature transaction.version=0");
    EXPECT_TRUE(feature_arguments(ClusterConfig::combined(1), release("3.9.2")).empty());
}

TEST_F(NodesWithFakeJava, a_node_follows_signals_and_its_log_goes_on_after_a_restart) {
    set("JAVA_TOOL_OPTIONS", "-Dcom.sun.management.jmxremote.port=9999");
    const auto nodes = prepare(one_node()).value();
    NodeProcess& node = nodes->node("broker-1");
    const pid_t first = start(node);
    node.pause();
    while (!mentions(text_of(fmt::format("/proc/{}/stat", first)), ") T ")) poll(nullptr, 0, 2);
    node.terminate();
    node.resume();
    await_end(node);
    EXPECT_EQ(node.exit_status(), 128 + SIGTERM);

    const pid_t second = start(node);
    node.kill();
    await_end(node);
    EXPECT_EQ(node.exit_status(), 128 + SIGKILL);
    EXPECT_EQ(node.end_of_log(), fmt::format("Kafka Server started: pid {} options []\n"
                                             "Kafka Server started: pid {} options []",
                                             first, second));
}

TEST_F(NodesWithFakeJava, data_survives_a_crash_and_a_wipe_gives_a_formatted_disk_with_a_new_id) {
    const auto nodes = prepare(one_node()).value();
    NodeProcess& node = nodes->node("broker-1");
    const fs::path logs = root_ / "run/data/broker-1/kafka-logs";
    start(node);
    const std::string ids = text_of(logs / "meta.properties");
    EXPECT_TRUE(mentions(ids, "node.id=1\n"));
    EXPECT_TRUE(os::write_whole_file(logs / "orders-0/segment", "records"));
    node.kill();
    await_end(node);
    start(node);
    EXPECT_TRUE(fs::exists(logs / "orders-0"));
    node.wipe();
    await_end(node);
    start(node);
    EXPECT_FALSE(fs::exists(logs / "orders-0"));
    EXPECT_TRUE(fs::exists(logs / "bootstrap.checkpoint"));
    EXPECT_NE(text_of(logs / "meta.properties"), ids);
}

TEST_F(NodesWithFakeJava, the_end_leaves_logs_and_settings_but_no_data_and_no_paused_process) {
    auto nodes = prepare(one_node()).value();
    const pid_t process = start(nodes->node("broker-1"));
    nodes->node("broker-1").pause();
    nodes.reset();
    EXPECT_NE(kill(process, 0), 0);
    EXPECT_FALSE(fs::exists(root_ / "run/data"));
    EXPECT_TRUE(mentions(text_of("run/broker-1.log"), "started"));
    EXPECT_TRUE(mentions(text_of("run/broker-1.properties"), "node.id=1\n"));
}

TEST_F(NodesWithFakeJava, a_later_run_starts_no_java_to_prepare_its_nodes) {
    ClusterConfig cluster = ClusterConfig::separate(2, 1);
    EXPECT_TRUE(prepare(cluster));
    fs::remove(root_ / "calls");
    EXPECT_TRUE(prepare(ClusterConfig::separate(3, 3)));
    EXPECT_EQ(text_of("calls"), "--version\n");
    cluster.features = {{"group.version", 0}};
    EXPECT_TRUE(mentions(prepare(cluster).error(), "no such feature"));
}

}  // namespace
}  // namespace assize::scenarios::real
