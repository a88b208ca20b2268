#include <fstream>

#include "scenarios/audit/report/audit_words.h"
#include "sim/native/os/private_folder.h"
#include "tests/scenarios/audit/cluster/deployments.h"
#include "tests/scenarios/audit/read/readings.h"

namespace assize::scenarios::audit::read_files_test {
namespace {

using testing::HasSubstr;

FileText sets(std::string_view old = "", std::string_view text = "") {
    return replaced(stored("shapes/stateful_sets.yaml"), old, text);
}

FileText chart(std::string_view old = "", std::string_view text = "") {
    return replaced(stored("shapes/rendered_chart.yaml"), old, text);
}

FileText with_script(const std::string& line) {
    return sets("# This comment mentions min.insync.replicas.", line);
}

Orchestration brokers_of(const FileText& file) {
    return understood({file}).orchestrations.at(0);
}

TEST(ReadContainers, probes_and_grace_periods_are_read_with_their_defaults) {
    EXPECT_EQ(wording::orchestration_text(brokers_of(sets())),
              "grace period 30 s, startup probe (delay 0 s, period 10 s, 30 failures), liveness "
              "probe (delay 20 s, period 10 s, 3 failures), no readiness probe, minReadySeconds "
              "15; clients are sent the container's IP address");
    EXPECT_EQ(wording::orchestration_text(brokers_of(stored("shapes/debezium.yml"))),
              "grace period 90 s; clients are sent the container's IP address");
    EXPECT_EQ(brokers_of(stored("shapes/bitnami_list.yml")).grace_period_seconds.value, 10);
    EXPECT_TRUE(brokers_of(chart()).has_readiness_probe);
}

TEST(ReadContainers, a_probe_counts_only_if_it_needs_the_port_of_the_broker) {
    EXPECT_FALSE(brokers_of(chart()).liveness_probe);
    for (const char* probe : {"tcpSocket: {port: 5555}", "exec: {command: [pgrep, kafka]}"}) {
        EXPECT_FALSE(brokers_of(sets("tcpSocket: {port: users}", probe)).liveness_probe);
    }
}

TEST(ReadContainers, the_place_of_a_value_changes_or_adds_the_value) {
    const auto after = [](const FileText& file, const Placed<std::int32_t>& number) {
        return brokers_of(replaced(with_edits(file, {number.place.edit}), "{value}", "77"));
    };
    for (const FileText& file : {sets(), stored("shapes/debezium.yml")}) {
        EXPECT_EQ(after(file, brokers_of(file).grace_period_seconds).grace_period_seconds.value,
                  77);
    }
    const FileText longer =
        edited(sets(), {{model::config::Scope::kBroker, Change::kStartupProbe, "290", "600"}});
    EXPECT_EQ(brokers_of(longer).seconds_to_start(), 600);
    EXPECT_EQ(brokers_of(sets()).advertised.place.edit.line, 43);
}

TEST(ReadContainers, the_address_for_clients_is_classified) {
    using enum Advertised;
    const std::string exported = "export KAFKA_ADVERTISED_LISTENERS=A://";
    const auto compose = [](const char* listeners) {
        return FileText{
            "f", fmt::format(
                     "services:\n  a: &a\n    image: apache/kafka\n    environment: {}\n  b: *a\n",
                     listeners)};
    };
    const std::pair<FileText, Advertised> cases[] = {
        {sets("status.podIP", "metadata.name"), kOwnName},
        {sets("status.podIP", "metadata.namespace"), kShared},
        {sets("$(SELF)", "localhost"), kLoopback},
        {sets("$(SELF)", "$(UNDEFINED)"), kUnknown},
        {with_script(exported + "$(hostname -i):9092"), kPodAddress},
        {with_script(exported + "log-${HOSTNAME##*-}.log:9092"), kOwnName},
        {chart(), kOwnName},
        {chart("advertised-address-placeholder", "REPLACED"), kUnknown},
        {compose("['KAFKA_LISTENERS=A://log:1']"), kShared},
        {compose("[{KAFKA_LISTENERS: 'A://127.0.0.1:1'}]"), kLoopback},
        {compose("{KAFKA_LISTENERS: ['PLAINTEXT://:1', 'Z://localhost:2']}"), kLoopback},
    };
    for (const auto& [file, kind] : cases)
        EXPECT_EQ(brokers_of(file).advertised.value, kind) << file.text;
}

TEST(ReadContainers, the_mount_of_the_data_decides_when_the_data_is_erased) {
    const Deployment in_pod = understood({sets("[{name: data,", "[{name: scratch,")});
    EXPECT_EQ(nodes_in(in_pod), "b! b! b! z z z");
    EXPECT_EQ(in_pod.nodes.at(0).erased_by, ErasedBy::kLostHost);
    EXPECT_EQ(understood({sets("/var/lib/kafka/data/", "/a")}).nodes.at(0).erased_by,
              ErasedBy::kEachRestart);
    EXPECT_EQ(nodes_in(understood({sets("/data/log", "/log")})), "b b b z! z! z!");
}

TEST(ReadContainers, the_storage_of_zookeeper_does_not_affect_the_brokers) {
    const FileText file = replaced(sets("[{name: data,", "[{name: scratch,"), "/data/log", "/log");
    const auto erased = valid_cluster_of(understood({file})).without_volume;
    EXPECT_EQ(erased.at("broker-1"), ErasedBy::kLostHost);
    EXPECT_EQ(erased.at("zookeeper-1"), ErasedBy::kEachRestart);
}

FileText zookeeper_with(const char* image, const char* variables) {
    return {"f",
            fmt::format(
                "services:\n  z: {{image: {}, environment: [{}]}}\n"
                "  b: {{image: wurstmeister/kafka, environment: [KAFKA_ZOOKEEPER_CONNECT=z]}}\n",
                image, variables)};
}

TEST(ReadContainers, the_variables_of_zookeeper_reach_the_scenario) {
    const auto ensemble = [](const FileText& file) {
        return valid_cluster_of(understood({file})).scenario.cluster.ensemble;
    };
    EXPECT_EQ(ensemble(zookeeper_with("a/cp-zookeeper", "ZOOKEEPER_TICK_TIME=1000")).tick_time,
              kOneSecond);
    EXPECT_EQ(ensemble(zookeeper_with("a/k8szk", "ZK_INIT_LIMIT=7")).init_limit, 7);
    EXPECT_EQ(ensemble(zookeeper_with("bitnami/zookeeper", "ZOO_SNAPCOUNT=70")).snap_count, 70);
    EXPECT_EQ(ensemble(sets("env: [", "env: [{name: ZOO_SYNC_LIMIT, value: '7'}, ")).sync_limit, 7);
}

TEST(ReadContainers, a_mounted_zoo_cfg_is_read_and_overrides_the_variables) {
    const os::PrivateFolder folder = os::make_private_folder().value();
    const FileText file{
        *folder / "f",
        zookeeper_with("zookeeper, volumes: ['./z:/conf/zoo.cfg', 'd:/d']", "ZOO_TICK_TIME=9000")
            .text};
    EXPECT_THAT(notes_in(understood({file})), HasSubstr("/conf/zoo.cfg cannot be read"));
    std::ofstream(*folder / "z")
        << "tickTime = 500\nmaxSessionTimeout=9\ndataLogDir=/l\ndataDir=/d\n";
    const Deployment read = understood({file});
    EXPECT_EQ(read.zookeeper_config.at("tick_time"), 500);
    EXPECT_THAT(notes_in(read), HasSubstr("maxSessionTimeout is not simulated"));
    EXPECT_THAT(notes_in(read), HasSubstr("/l is not on a named volume"));
}

TEST(ReadContainers, a_volume_above_the_folders_of_cp_zookeeper_does_not_keep_them) {
    const auto keeps = [](const std::string& volumes) {
        const std::string image = "a/cp-zookeeper, volumes: [" + volumes + "]";
        return understood({zookeeper_with(image.c_str(), "")}).zookeepers_have_volumes;
    };
    EXPECT_FALSE(keeps("'a:/var/lib/zookeeper'"));
    EXPECT_TRUE(keeps("'a:/var/lib/zookeeper/data', 'b:/var/lib/zookeeper/log'"));
}

TEST(ReadContainers, an_unknown_image_is_a_broker_if_it_mounts_the_file_of_a_broker) {
    const FileText own = stored("findings/own_image.yml");
    EXPECT_THAT(
        rejection({own}),
        testing::ContainsRegex(
            "k has listeners.* neither KAFKA_PROCESS_ROLES.* pass the broker's server.properties"));
    const auto mounting = [&](const std::string& name) {
        return FileText{own.path,
                        own.text + "    volumes: ['./" + name + ":/c/server.properties']\n"};
    };
    EXPECT_THAT(settings_in(understood({mounting("sound.properties")})),
                HasSubstr("min.insync.replicas=2"));
    EXPECT_THAT(rejection({mounting("no_retries.properties")}),
                HasSubstr("no service is a broker"));
}

TEST(ReadContainers, the_parts_that_have_no_effect_are_named) {
    const std::pair<FileText, std::string> cases[] = {
        {zookeeper_with("a/cp-zookeeper", "ZOOKEEPER_FORCE_SYNC=no"),
         "loss: ZooKeeper's forceSync"},
        {zookeeper_with("zookeeper", "JVMFLAGS=-Dzookeeper.forceSync=no"),
         "loss: ZooKeeper's forceSync"},
        {zookeeper_with("zookeeper", "ZK_INIT_LIMIT=7, ZOO_PORT=1, ZOO_TICK_TIME=$A"),
         "not simulated: ZK_INIT_LIMIT, ZOO_PORT, ZOO_TICK_TIME."},
        {sets("_LISTENERS", "_LISTENER"), "did you mean advertised.listeners?"},
        {sets("/var/lib/kafka/data/", "/var/lib/kafka"), "VOLUME at /var/lib/kafka/data hides"},
        {zookeeper_with("a/cp-zookeeper, volumes: ['./zk:/var/lib/zookeeper']", ""),
         "VOLUME at /var/lib/zookeeper/log hides"},
        {sets("volumes:", "initContainers: [{name: wait, image: a}]\n      volumes:"),
         "Init containers are not simulated: log/wait."},
    };
    for (const auto& [file, note] : cases)
        EXPECT_THAT(notes_in(understood({file})), HasSubstr(note));
    EXPECT_THAT(notes_in(understood({sets()})), Not(testing::ContainsRegex("VOLUME|metadata_")));
}

TEST(ReadContainers, a_config_map_can_be_in_another_file) {
    const std::string text = sets().text;
    const FileText pods{"pods", text.substr(text.find("---"))};
    EXPECT_THAT(rejection({pods}), HasSubstr("the ConfigMap shared may contain settings"));
    EXPECT_EQ(settings_in(understood({pods, {"maps", text.substr(0, text.find("---"))}})),
              settings_in(understood({sets()})));
}

TEST(ReadContainers, variables_count_only_if_the_script_of_the_image_reads_them) {
    const FileText files[] = {
        sets("/etc/confluent/docker/run",
             "kafka-server-start s --override zookeeper.connect=z:1 --override "
             "min.insync.replicas=$(KAFKA_MIN_INSYNC_REPLICAS)"),
        chart("env: []", "env: [{name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, value: '2'}]")};
    for (const FileText& file : files) {
        EXPECT_THAT(settings_in(understood({file})), testing::StartsWith("min.insync.replicas=2"));
        EXPECT_THAT(notes_in(understood({file})), HasSubstr("KAFKA_ variables have no effect"));
    }
}

TEST(ReadContainers, manifests_that_are_understood_only_in_part_are_rejected) {
    const std::pair<FileText, std::string> cases[] = {
        {with_script("echo min.insync.replicas=1 >> s"), ":33:1: command seems to configure"},
        {with_script("if a; then export KAFKA_MIN_INSYNC_REPLICAS=1; fi"), "is not resolved"},
        {with_script("[ -f a ] && export KAFKA_MIN_INSYNC_REPLICAS=1"), "is not resolved"},
        {with_script("export KAFKA_LOG_DIRS=$(cat a)"), "the data folder depends on"},
        {with_script("a --override listeners=b log.dirs=/c"), "command seems to"},
        {with_script("unset KAFKA_ZOOKEEPER_CONNECT"), "no setting joins the pods"},
        {sets("configMapKeyRef", "secretKeyRef"), "min.insync.replicas depends on"},
        {sets("${HOSTNAME##*-}", "1"), "broker.id is the same in several pods"},
        {sets("replicas: 3", "replicas: {{ .Values.n }}"), "replicas depends on {{.Values.n}}"},
        {sets("{name: keeper}", "{name: log}"), "patches are not applied"},
        {sets("image: confluentinc/cp-kafka:7.6.1", ""), ":27:1: the container has no image"},
        {with_script("export KAFKA_MIN_INSYNC_REPLICAS=$HOSTNAME"), "depends on the host name"},
        {with_script("export KAFKA_LOG_DIRS=$SELF"), "depends on status.podIP"},
        {sets("StatefulSet", "DaemonSet"), "no StatefulSet or Deployment runs a broker"},
        {chart("node.id=", "process.roles="), ":8:1: command seems to configure"},
        {chart("cp /configmaps/", "cp /other/"), "cannot determine whether Kafka uses"},
        {chart("configMap: {name: broker}", "secret: {secretName: a}"), "may be in a Secret"},
        {chart("replicas: 3", "replicas: 4"), "fewer nodes than there are controller pods"},
    };
    for (const auto& [file, error] : cases) EXPECT_THAT(rejection({file}), HasSubstr(error));
}

}  // namespace
}  // namespace assize::scenarios::audit::read_files_test
