// Reads the values of Bitnami's Helm chart. Version 24 of the chart replaced `replicaCount` and
// keys like `defaultReplicationFactor` with `controller`, `broker` and `extraConfig`. Version 32
// introduced Kafka 4 and `overrideConfiguration`.
// Source: bitnami/charts, bitnami/kafka.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>

#include "model/config/key_text.h"
#include "scenarios/audit/read/nodes.h"
#include "scenarios/audit/read/places.h"

namespace assize::scenarios::audit {

namespace {

/// A Helm value that sets a Kafka key in chart versions before 24.
struct ChartSetting {
    const char* name;
    const char* key;
    const char* preset;  // The chart's default. Empty if it equals Kafka's default.
};

constexpr ChartSetting kChartSettings[] = {
    {"autoCreateTopicsEnable", "auto.create.topics.enable", ""},
    {"defaultReplicationFactor", "default.replication.factor", ""},
    {"deleteTopicEnable", "delete.topic.enable", "false"},
    {"logFlushIntervalMessages", "log.flush.interval.messages", "10000"},
    {"logFlushIntervalMs", "log.flush.interval.ms", "1000"},
    {"logRetentionBytes", "log.retention.bytes", "1073741824"},
    {"logRetentionHours", "log.retention.hours", ""},
    {"logSegmentBytes", "log.segment.bytes", ""},
    {"maxMessageBytes", "message.max.bytes", "1000012"},
    {"numPartitions", "num.partitions", ""},
    {"offsetsTopicReplicationFactor", "offsets.topic.replication.factor", "1"},
    {"transactionStateLogMinIsr", "transaction.state.log.min.isr", "1"},
    {"transactionStateLogReplicationFactor", "transaction.state.log.replication.factor", "1"},
};

/// A list of Helm values files, in which later files override earlier files. A value is addressed
/// by a path such as "broker.replicaCount".
class ChartValues {
public:
    struct Found {
        const InputFile& file;
        const Yaml& root;
        const Yaml& node;
    };

    /// Requires: each file contains a YAML document.
    explicit ChartValues(std::span<const InputFile> files) : files_(files) {}

    /// Returns the YAML node at `path` in each file.
    std::vector<Found> all(std::string_view path) const {
        read_.emplace(path);
        std::vector<Found> found;
        for (const InputFile& file : files_) {
            // Look under the key "kafka" if the file belongs to a parent chart, which includes
            // Bitnami's chart as a dependency.
            const Yaml& top = file.documents[0];
            const bool is_own = top["image"] || (top["kraft"] && !top["kafka"]["kraft"]);
            const Yaml& root = top["kafka"].children.empty() || is_own ? top : top["kafka"];
            const Yaml* node = &root;
            for (const std::string& key : parts_of(path, '.')) node = &(*node)[key];
            found.push_back({file, root, *node});
        }
        return found;
    }
    /// Returns the node from the last file that sets `path`. If no file sets it, returns a null
    /// node in the last file.
    Found operator[](std::string_view path) const {
        const std::vector<Found> found = all(path);
        const auto last = std::find_if(found.rbegin(), found.rend(),
                                       [](const Found& each) { return bool(each.node); });
        return last == found.rend() ? found.back() : *last;
    }
    /// Returns true if any of the space-separated paths exists. Does not mark the paths as read.
    bool has(std::string_view paths) const {
        return std::ranges::any_of(parts_of(paths, ' '), [&](const auto& path) {
            return ChartValues(files_)[path].node.line != 0;
        });
    }
    Place place(const std::string& path, const std::string& below = {},
                const std::string& value = "{value}") const {
        const Found found = (*this)[path];
        return place_in(found.file, found.root, parts_of(path + "." + below, '.'), value);
    }
    std::int32_t number(const std::string& path, std::int32_t preset, Reading& reading) const {
        const auto [file, root, node] = (*this)[path];
        return node ? reading.count({path, node.text, file.path, node.line}, 0) : preset;
    }
    bool flag(const std::string& path, bool preset, Reading& reading) const {
        const auto [file, root, node] = (*this)[path];
        const std::string word = model::config::lowered(node.text);
        if (node && word != "true" && word != "false" && word != "yes" && word != "no") {
            const std::string name = unresolved_in(node.text);
            reading.reject(file.path, node.line,
                           fmt::format("{} is {}; expected true or false", path,
                                       name.empty() ? "invalid" : name));
        }
        return node ? word == "true" || word == "yes" : preset;
    }
    /// Adds notes about the values that were never looked up.
    void ignore_unread(Reading& reading) const {
        const std::string read = fmt::format("image.repository {}", fmt::join(read_, " "));
        for (const auto& [file, root, node] : all("")) {
            reading.ignore_unread(file, root, read);
            if (&root == &file.documents[0]) continue;
            for (const Yaml& each : file.documents[0].children) {
                if (&each != &root)
                    reading.ignored_names["The values of other charts are not read"].insert(
                        each.key);
            }
        }
    }

private:
    std::span<const InputFile> files_;
    mutable std::set<std::string> read_;
};

bool is_helm_values(const InputFile& file) {
    if (file.documents.size() != 1 || file.documents[0]["apiVersion"]) return false;
    const ChartValues values({&file, 1});
    const Yaml& image = values["image"].node;
    if (const std::string name = "/" + image["repository"].text; image["repository"]) {
        // Bitnami's chart runs only Bitnami's image, but the image may be in another repository. So
        // accept any image named "kafka", unless it is from another known publisher.
        return name.ends_with("/kafka") && !has_any_part(name, "/apache/ /wurstmeister/ /strimzi/");
    }
    if (!image.text.empty()) return false;
    if (values.has("kraft listeners.client listeners.interbroker controller.controllerOnly "
                   "provisioning.topics defaultReplicationFactor offsetsTopicReplicationFactor "
                   "autoCreateTopicsEnable deleteTopicEnable auth.clientProtocol "
                   "externalAccess.autoDiscovery")) {
        return true;
    }
    // Many unrelated charts also have the following keys, so the file must also mention Kafka.
    const auto names_kafka = [](const std::string& text) {
        return has_any_part(model::config::lowered(text), "kafka .replication.factor min.insync");
    };
    return values.has(
               "controller.replicaCount broker.replicaCount zookeeper.enabled "
               "zookeeper.replicaCount extraConfig extraConfigYaml overrideConfiguration "
               "controller.persistence replicaCount persistence.enabled") &&
           (&values[""].root != &file.documents[0] || names_kafka(file.path) ||
            (!values.has("replicaCount") && std::ranges::any_of(file.lines, names_kafka)) ||
            values.has("zookeeper.enabled") || values.has("zookeeper.replicaCount"));
}

void put_chart_variables(const ChartValues& values, const std::string& path, Configuration& pool,
                         Reading& reading) {
    const auto [file, root, list] = values[path];
    for (const Yaml& each : list.children) {
        const std::string& name = each["name"].text;
        if (!name.starts_with("KAFKA_CFG_")) {
            ignore_variable(name, file.path, each.line, reading);
            continue;
        }
        pool.put({key_of_variable(name.substr(10)),
                  each["valueFrom"] ? "${" + name + "}" : each["value"].text, file.path, each.line},
                 place_in(file, each, {"value"}, "\"{value}\""));
    }
}

/// Reads the node count and the storage from the values that start with `prefix`. Does not read the
/// Kafka settings of the nodes.
Configuration read_chart_pool(const ChartValues& values, const std::string& prefix,
                              std::int32_t preset, Reading& reading) {
    const auto [file, root, count] = values[prefix + "replicaCount"];
    Configuration pool{.path = file.path, .line = std::max(count.line, root.line)};
    pool.nodes = values.number(prefix + "replicaCount", preset, reading);
    pool.erased_by = ErasedBy::kLostHost;
    pool.has_volume = values.flag(prefix + "persistence.enabled", true, reading);
    if (!pool.has_volume) {
        pool.section.places.emplace(Change::kVolumes, values.place(prefix + "persistence.enabled"));
    }
    if (prefix == "zookeeper.") return pool;
    for (const std::string name :
         {"existingConfigmap", "existingSecretConfig", "extraEnvVarsCM", "extraEnvVarsSecret"}) {
        for (const std::string& path : {name, prefix + name}) {
            if (values[path].node.text.empty()) continue;
            reading.reject(
                values[path].file.path, values[path].node.line,
                fmt::format("the settings are in a {} that {} names; expected them in the "
                            "values instead, or the broker's server.properties",
                            has_any_part(name, "Secret") ? "Secret" : "ConfigMap", path));
        }
    }
    return pool;
}

std::vector<Configuration> read_old_chart(const ChartValues& values, Reading& reading) {
    Configuration pool = read_chart_pool(values, "", 1, reading);
    pool.section.places.emplace(Change::kBrokers, values.place("replicaCount"));
    if (reading.deployment.zookeepers == 0) {
        pool.put_defaults("process.roles=broker,controller");
        pool.section.places.emplace(Change::kVoters, values.place("replicaCount"));
    }
    // If the Helm value `config` is set, it holds a complete server.properties. The chart then
    // ignores its other values for Kafka settings.
    if (const auto [file, root, config] = values["config"]; !config.text.empty()) {
        pool.put_all(file, config, reading);
        pool.section.for_other_keys = values.place("config", "|", "{key}={value}");
        return {pool};
    }
    for (const auto& [name, key, preset] : kChartSettings) {
        const auto [file, root, node] = values[name];
        // Users write values such as "_1000", because the underscore prevents Helm from printing
        // the number in exponent notation. Remove the underscore.
        const std::string value = node ? node.text.substr(node.text.starts_with('_')) : preset;
        if (value.empty())
            pool.section.places.emplace(key, values.place(name));
        else
            pool.put({key, value, file.path, node.line}, values.place(name));
    }
    put_chart_variables(values, "extraEnvVars", pool, reading);
    pool.section.for_other_keys =
        values.place("extraEnvVars", "-", "name: KAFKA_CFG_{KEY}\nvalue: \"{value}\"");
    return {pool};
}

bool is_chart_32(const ChartValues& values, const Reading& reading) {
    return reading.deployment.version >= KafkaVersion{4, 0} || values.has("overrideConfiguration");
}

std::vector<Configuration> read_new_chart(const ChartValues& values, Reading& reading) {
    const bool is_kraft = reading.deployment.zookeepers == 0;
    const bool only_votes = values.flag("controller.controllerOnly", false, reading);
    const bool is_32 = is_chart_32(values, reading);
    std::vector<Configuration> pools;
    for (const std::string prefix : {"broker.", "controller."}) {
        if (prefix == "controller." && !is_kraft) break;
        Configuration& pool = pools.emplace_back(
            read_chart_pool(values, prefix, prefix == "broker." ? 0 : 3, reading));
        for (const char* name : {"config", "extraConfig", "extraConfigYaml",
                                 "overrideConfiguration", "secretConfig"}) {
            if (is_32 && std::string_view(name).starts_with("extra")) continue;
            for (const std::string& path : {std::string(name), prefix + name}) {
                for (const auto& each : values.all(path)) {
                    // Helm merges the maps of several files, but a later text replaces an earlier
                    // text.
                    if (!each.node.text.empty() && &each.node != &values[path].node) {
                        reading.note_override(
                            {path, each.node.text, each.file.path, each.node.line},
                            {path, values[path].node.text, values[path].file.path,
                             values[path].node.line});
                        continue;
                    }
                    pool.put_all(each.file, each.node, reading);
                    if (pool.nodes > 0 || path == name || each.node.is_empty()) continue;
                    reading.ignore(
                        Note::Weight::kLoss,
                        fmt::format("{} has no effect, since {}replicaCount is 0.", path, prefix),
                        each.file.path, each.node.line);
                }
            }
        }
        put_chart_variables(values, "extraEnvVars", pool, reading);
        put_chart_variables(values, prefix + "extraEnvVars", pool, reading);
        pool.put_defaults(prefix == "broker." ? "process.roles=broker"
                          : only_votes        ? "process.roles=controller"
                                              : "process.roles=broker,controller");
        const std::string name = is_32                           ? "overrideConfiguration"
                                 : values.has("extraConfigYaml") ? "extraConfigYaml"
                                                                 : "extraConfig";
        pool.section.for_other_keys =
            (name == "extraConfig" && values[name].node.children.empty()) ||
                    !values[name].node.text.empty()
                ? values.place(name, "|", is_32 ? "{key}: {value}" : "{key}={value}")
                : values.place(name, "{key}");
    }
    const bool scales_both = is_kraft && !only_votes && pools[0].nodes == 0;
    Place brokers = values.place(scales_both ? "controller.replicaCount" : "broker.replicaCount");
    if (is_kraft && !only_votes && !scales_both) brokers.counted_elsewhere = pools[1].nodes;
    if (scales_both) pools.erase(pools.begin());
    pools[0].section.places.emplace(Change::kBrokers, brokers);
    if (is_kraft) {
        pools[0].section.places.emplace(Change::kVoters, values.place("controller.replicaCount"));
    }
    return pools;
}

/// Adds notes about values that look relevant to data loss, but that this chart version ignores.
void note_unread_values(const ChartValues& values, bool is_new, Reading& reading) {
    std::vector<std::string> paths = {"minInsyncReplicas", "replicas"};
    if (is_new) paths.insert(paths.end(), {"replicaCount", "persistence"});
    if (is_new || !values["config"].node.text.empty()) {
        for (const ChartSetting& each : kChartSettings) paths.emplace_back(each.name);
    }
    for (const std::string prefix : {"", "broker.", "controller."}) {
        if (!is_chart_32(values, reading)) break;
        paths.insert(paths.end(), {prefix + "extraConfig", prefix + "extraConfigYaml"});
    }
    for (const std::string& path : paths) {
        const auto [file, root, node] = values[path];
        if (node.is_empty()) continue;
        reading.ignore(Note::Weight::kLoss,
                       is_new ? fmt::format("This version of the chart has no value {}.", path)
                              : fmt::format("The chart does not use the value {} here.", path),
                       file.path, node.line);
    }
}

void read_provisioned_topics(const ChartValues& values, Reading& reading) {
    const auto [file, root, topics] = values["provisioning.topics"];
    const std::int32_t partitions = values.number("provisioning.numPartitions", 1, reading);
    const std::int32_t replicas = values.number("provisioning.replicationFactor", 1, reading);
    if (!values.flag("provisioning.enabled", false, reading) && !topics.children.empty()) {
        return reading.ignore(
            Note::Weight::kLoss,
            "The chart creates no topics, since provisioning.enabled is not true.", file.path,
            topics.line);
    }
    for (const Yaml& each : topics.children) {
        add_topic(file, each, each["name"].text, "replicationFactor", reading);
        Topic& topic = reading.deployment.topics.back();
        if (!each["partitions"]) topic.partitions = std::max(partitions, 1);
        if (each["replicationFactor"]) continue;
        topic.replication_factor = static_cast<std::int16_t>(std::clamp(replicas, 1, 2000));
    }
}

void read_helm_values(const std::vector<InputFile>& files, Reading& reading) {
    const ChartValues values(files);
    Deployment& deployment = reading.deployment;
    const auto tagged = version_at(values["image.tag"].node.text);
    const bool is_new = values.has(
                            "controller broker listeners.client extraConfig extraConfigYaml "
                            "overrideConfiguration sasl") ||
                        tagged >= KafkaVersion{3, 6};
    const bool is_3 = values.has(
                          "kraft zookeeper extraConfig extraConfigYaml controller.extraConfig "
                          "broker.extraConfig") &&
                      !values.has("overrideConfiguration");
    deployment.version = tagged.value_or(!is_new ? KafkaVersion{3, values.has("kraft") ? 5 : 4}
                                         : is_3  ? KafkaVersion{3, 9}
                                                 : KafkaVersion{4, 0});
    reading.assume(
        Note::Weight::kLoss,
        fmt::format("The values are for Bitnami's chart {} version 24, with its defaults "
                    "and Kafka {}.",
                    is_new ? "from" : "before", deployment.version->text()),
        files[0].path);
    const bool is_external = !values["externalZookeeper.servers"].node.is_empty();
    const bool had_kraft = is_new || values.has("kraft") || tagged >= KafkaVersion{3, 5};
    const bool has_own = values.flag("zookeeper.enabled", !had_kraft, reading);
    Configuration servers;
    if (!values.flag("kraft.enabled", had_kraft && !has_own && !is_external, reading)) {
        if (has_own) {
            servers = read_chart_pool(values, "zookeeper.", 1, reading);
            servers.section.places.emplace(Change::kVoters, values.place("zookeeper.replicaCount"));
        } else {
            reading.assume(Note::Weight::kOutage, "The external ZooKeeper has 3 servers.",
                           files[0].path);
        }
        deployment.zookeepers = has_own ? servers.nodes : 3;
        deployment.zookeepers_have_volumes = servers.has_volume;
    }
    auto pools = is_new ? read_new_chart(values, reading) : read_old_chart(values, reading);
    deployment.zookeepers_erased_by = ErasedBy::kLostHost;
    if (deployment.zookeepers > 0) {
        deployment.metadata_version = version_at(values["interBrokerProtocolVersion"].node.text);
    }
    pools[0].section.places.merge(servers.section.places);
    add_nodes(pools, reading);
    if (!values["brokerRackAssignment"].node.text.empty() ||
        values.flag("brokerRackAwareness.enabled", false, reading)) {
        assume_three_racks("only Kubernetes knows the racks", files[0].path, 0, reading);
    }
    note_unread_values(values, is_new, reading);
    read_provisioned_topics(values, reading);
    values.ignore_unread(reading);
}

}  // namespace

const Reader kHelmReader = {Format::kHelmValues, "values of Bitnami's Helm chart", is_helm_values,
                            read_helm_values};

}  // namespace assize::scenarios::audit
