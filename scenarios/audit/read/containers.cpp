#include "scenarios/audit/read/containers.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "scenarios/audit/read/places.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// The conventions of a family of container images. An image belongs to the family if its name
/// contains one of `names`.
struct ContainerImage {
    std::string_view names;
    std::string prefix;  // The prefix of the environment variables that become settings.
    std::string volume;  // The folder at which the image expects a volume.
    std::string logs;    // The image's default for log.dirs, or ZooKeeper's data folders.
    bool has_sample_settings = false;
    std::string_view topics_variable = {};  // The variable that lists the topics to create.
    /// True if the Dockerfile declares a VOLUME at `volume`, or at `logs` if `volume` is empty.
    bool declares_volumes = false;
    std::string_view files = {};  // See Container::configuration_paths().
};

// The last entry matches all other images.
// Source: the Dockerfile and the start script of each image, in these repositories on GitHub.
//   apache/kafka: docker/jvm/launch, and KafkaDockerWrapper.prepareServerConfigs.
//   confluentinc/kafka-images: kafka/include/etc/confluent/docker/configure, which always generates
//     the file, and local/include/etc/confluent/docker/configureDefaults.
//   bitnami/containers: scripts/kafka/setup.sh, and kafka_initialize in scripts/libkafka.sh.
//   wurstmeister/kafka-docker: start-kafka.sh.
//   debezium/container-images: kafka/3.0/docker-entrypoint.sh.
const ContainerImage kKafkaImages[] = {
    {"apache/kafka", "KAFKA_", "/var/lib/kafka/data", "/tmp/kafka-logs", false, "", true,
     "/mnt/shared/config/server.properties"},
    {"/cp-kafka: /cp-server: /cp-enterprise-kafka:", "KAFKA_", "/var/lib/kafka/data",
     "/var/lib/kafka/data", false, "", true},
    {"/confluent-local:", "KAFKA_", "/var/lib/kafka/data", "/tmp/kraft-combined-logs", true, "",
     true},
    {"bitnami/kafka: bitnamilegacy/kafka: bitnamisecure/kafka:", "KAFKA_CFG_", "/bitnami/kafka",
     "/bitnami/kafka/data", true, "", false,
     "/opt/bitnami/kafka/config/server.properties /bitnami/kafka/config/server.properties "
     "/opt/bitnami/kafka/conf/server.properties"},
    {"wurstmeister/kafka:", "KAFKA_", "/kafka", "/kafka/kafka-logs-$HOSTNAME", true,
     "KAFKA_CREATE_TOPICS", true, "/opt/kafka/config/server.properties /config/server.properties"},
    {"debezium/kafka:", "KAFKA_", "/kafka/data", "/kafka/data", true, "CREATE_TOPICS", true,
     "/kafka/config/server.properties"},
    {"strimzi/kafka:", "KAFKA_", "/var/lib/kafka/data", "/tmp/kafka-logs", true},
    {":", "", "", "", false, "", false, "/mnt/shared/config/server.properties /server.properties"},
};
const ContainerImage kZooKeeperImages[] = {
    {"/cp-zookeeper:", "ZOOKEEPER_", "", "/var/lib/zookeeper/data,/var/lib/zookeeper/log", false,
     "", true},
    {"bitnami", "ZOO_", "", "/bitnami/zookeeper"},
    {"wurstmeister/", "", "", "/opt/zookeeper-3.4.13/data"},
    {"debezium/", "", "", "/zookeeper/data,/zookeeper/txns", false, "", true},
    {"k8szk: kubernetes-zookeeper:", "ZK_", "", "/var/lib/zookeeper/data,/var/lib/zookeeper/log"},
    {":", "ZOO_", "", "/data,/datalog"},
};
/// Each pair names a Debezium release, and the Kafka release in the images from that release on.
constexpr std::string_view kDebeziumReleases =
    "0.1=0.9 0.3=0.10 0.6=0.11 0.7=1.0 0.8=1.1 0.9=2.2 0.10=2.3 1.0=2.4 1.2=2.5 1.3=2.6 1.5=2.7 "
    "1.7=2.8 1.8=3.0 1.9=3.2 2.0=3.3 2.2=3.4 2.4=3.5 2.5=3.6 2.6=3.7 3.0=3.9 3.2=4.0 3.3=4.1 "
    "3.5=4.2 3.6=4.3";

/// Bitnami's image normally takes settings from variables named KAFKA_CFG_*. It also accepts these
/// variables without the "CFG_", and prefers them. OLD=NEW is a variable with another name.
/// Source: kafka_create_alias_environment_variables in libkafka.sh.
constexpr std::string_view kBitnamiAliases =
    "LOGS_DIRS=LOG_DIRS SEGMENT_BYTES=LOG_SEGMENT_BYTES MAX_MESSAGE_BYTES=MESSAGE_MAX_BYTES "
    "ZOOKEEPER_CONNECT_TIMEOUT_MS=ZOOKEEPER_CONNECTION_TIMEOUT_MS AUTO_CREATE_TOPICS_ENABLE "
    "ADVERTISED_LISTENERS BROKER_ID NODE_ID CONTROLLER_QUORUM_VOTERS "
    "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS PROCESS_ROLES "
    "DEFAULT_REPLICATION_FACTOR DELETE_TOPIC_ENABLE INTER_BROKER_LISTENER_NAME LISTENERS "
    "LISTENER_SECURITY_PROTOCOL_MAP LOG_DIRS LOG_FLUSH_INTERVAL_MESSAGES LOG_FLUSH_INTERVAL_MS "
    "LOG_MESSAGE_FORMAT_VERSION LOG_RETENTION_BYTES LOG_RETENTION_HOURS LOG_SEGMENT_BYTES "
    "MESSAGE_MAX_BYTES NUM_IO_THREADS NUM_NETWORK_THREADS NUM_PARTITIONS "
    "NUM_RECOVERY_THREADS_PER_DATA_DIR OFFSETS_TOPIC_REPLICATION_FACTOR "
    "SOCKET_RECEIVE_BUFFER_BYTES SOCKET_REQUEST_MAX_BYTES SOCKET_SEND_BUFFER_BYTES "
    "TRANSACTION_STATE_LOG_MIN_ISR TRANSACTION_STATE_LOG_REPLICATION_FACTOR ZOOKEEPER_CONNECT "
    "ZOOKEEPER_CONNECTION_TIMEOUT_MS";
/// A variable whose name contains one of these words is not a Kafka setting. Such a variable
/// configures the container or the JVM.
constexpr std::string_view kOtherVariables =
    "_OPTS JMX LOG4J TOPICS_SEPARATOR KAFKA_VERSION KAFKA_HOME CLUSTER_ID ENABLE_KRAFT";

constexpr std::string_view kUseSettingsInEffect =
    "Use --bootstrap-server, or pass the server.properties of a running broker";

const ContainerImage& image_among(std::span<const ContainerImage> images, const std::string& name) {
    return *std::ranges::find_if(images, [&](const ContainerImage& each) {
        return has_any_part(name.substr(0, name.find('@')) + ":", each.names);
    });
}

std::optional<KafkaVersion> release_of_image(const std::string& image) {
    const std::size_t colon = image.find(':', image.rfind('/') + 1);
    std::string tag = colon == image.npos ? "latest" : image.substr(colon + 1);
    if (const auto at = tag.find("kafka-"); at != tag.npos) tag.erase(0, at + 6);
    if (has_any_part(image, "wurstmeister/")) {
        // A wurstmeister tag such as "2.13-2.8.1" starts with the Scala version, so skip that part.
        // If the tag names no release, assume Kafka 2.8, the last release of this image.
        return version_at(tag.substr(tag.starts_with("2.1") ? tag.find('-') + 1 : 0))
            .value_or(KafkaVersion{2, 8});
    }
    const auto version = version_at(tag);
    if (has_any_part(image, "debezium/")) {
        std::optional<KafkaVersion> release;
        for (const std::string& each : parts_of(kDebeziumReleases, ' ')) {
            if (version >= version_at(each)) release = version_at(parts_of(each, '=')[1]);
        }
        return release;
    }
    // Bitnami has published no free image since Kafka 4.0.
    if (!version && has_any_part(image, "bitnami/ bitnamilegacy/")) return KafkaVersion{4, 0};
    if (!version || !has_any_part(image, "/cp- /confluent-local")) return version;
    const auto [major, minor] = *version;
    if (major >= 7) return KafkaVersion{major - 4, minor};
    if (major >= 5) return KafkaVersion{2, major == 5 ? minor : minor + 6};
    return major == 4 ? KafkaVersion{1, minor} : KafkaVersion{0, 11};
}

/// Returns the conventions of the container's image, and takes the Kafka release from the image
/// name. A custom image is recognized by its environment variables.
const ContainerImage& conventions_of(const Container& container, Reading& reading) {
    const std::string& image = container.image;
    if (const std::string name = unresolved_in(image); !name.empty()) {
        reading.ignored_names["Unresolved variables in the names of images"].insert(name);
    }
    if (image_among(kKafkaImages, image).names == ":") {
        const auto& all = container.environment;
        const bool has_cfg = std::ranges::any_of(
            all, [](const auto& each) { return each.first.starts_with("KAFKA_CFG_"); });
        const char* like =
            has_cfg || all.contains("BITNAMI_DEBUG") ? "bitnami/kafka"
            : all.contains("KAFKA_CREATE_TOPICS") || all.contains("KAFKA_ADVERTISED_HOST_NAME")
                ? "wurstmeister/kafka"
                : "confluentinc/cp-kafka";
        if (container.started_file().empty()) {
            reading.assume(Note::Weight::kLoss,
                           fmt::format("An unknown image behaves like {}.", like), container.path,
                           container.line);
            reading.ask(fmt::format("{}, because it is unknown how the image configures Kafka.",
                                    kUseSettingsInEffect));
        }
        return image_among(kKafkaImages, like);
    }
    auto& version = reading.deployment.version;
    const auto own = release_of_image(image.substr(0, image.find('@')));
    if (own && version && own != version) {
        reading.assume(Note::Weight::kOutage, "All nodes run the oldest of their releases.",
                       container.path, container.line);
    }
    if (own && (!version || own < version)) version = own;
    return image_among(kKafkaImages, image);
}

/// Returns the event that erases the files of a folder, or std::nullopt if the folder is
/// persistent.
std::optional<ErasedBy> eraser_of(const std::string& folder, const Container& container) {
    std::optional<ErasedBy> innermost = container.mounts.at("");
    for (const auto& [target, eraser] : container.mounts) {
        if ((folder + "/").starts_with(target + "/")) innermost = eraser;
    }
    return innermost;
}

/// Notes that a data folder is not persistent, and returns the event that erases the folder.
ErasedBy note_lost_folder(const Container& container, const std::string& folder, Reading& reading) {
    if (!folder.starts_with('/') && !unresolved_in(folder).empty()) {
        reading.reject(
            container.path, container.line,
            fmt::format("the data folder depends on {}, which is not resolved; expected its value",
                        unresolved_in(folder)));
    }
    const ErasedBy eraser = eraser_of(folder, container).value_or(ErasedBy::kNewContainer);
    const bool is_in_memory = eraser == ErasedBy::kEachRestart && !container.is_in_pod;
    reading.assume(Note::Weight::kLoss,
                   fmt::format("The data is {}, because {} is not on a {} volume.",
                               is_in_memory                    ? "in memory"
                               : eraser == ErasedBy::kLostHost ? "deleted with its pod"
                                                               : "inside a container",
                               folder, container.is_in_pod ? "persistent" : "named"),
                   container.path, container.line);
    return eraser;
}

/// Adds the anonymous volumes of the image, which last only as long as the container.
Container with_volumes_of(const ContainerImage& image, Container container) {
    if (!image.declares_volumes) return container;
    for (const std::string& folder :
         parts_of(image.volume.empty() ? image.logs : image.volume, ','))
        container.mounts.emplace(folder, container.mounts.at(""));
    return container;
}

void note_hidden_volume(const Container& container, const std::string& folder, Reading& reading) {
    reading.assume(
        Note::Weight::kLoss,
        "The image's VOLUME at " + folder + " hides the volume that is mounted on a parent folder.",
        container.path, container.line);
}

void read_broker_storage(const Container& as_written, const ContainerImage& image,
                         Configuration& node, Reading& reading) {
    const Container container = with_volumes_of(image, as_written);
    std::string logs = node["log.dirs"].empty() ? node["log.dir"] : node["log.dirs"];
    if (logs.empty()) logs = image.logs;
    // If the log path contains $HOSTNAME and the container has no fixed hostname, each new
    // container uses a new log folder. The node then loses its data even if the folder is on a
    // volume.
    const bool is_renamed = has_any_part(logs, "$HOSTNAME") && !container.has_fixed_hostname;
    const bool is_manual =
        container.is_in_pod || node.section.for_other_keys->edit.kind == Edit::Kind::kManual;
    for (const std::string key : {"log.dirs", "metadata.log.dir"}) {
        for (const std::string& folder : parts_of(key == "log.dirs" ? logs : node[key], ',')) {
            if (!eraser_of(folder, container) && !is_renamed) continue;
            node.erased_by = std::max(node.erased_by, note_lost_folder(container, folder, reading));
            node.has_volume = false;
            if (eraser_of(folder, as_written) != eraser_of(folder, container))
                note_hidden_volume(container, image.volume, reading);
            if (is_manual || ((folder + "/").starts_with(image.volume + "/") && !is_renamed))
                continue;
            // Adding a volume is not enough, so the fix also moves the log folder to
            // `image.volume`. The container's user cannot write to a volume that is mounted at any
            // other folder.
            const std::string moved = image.volume + (key == "log.dirs" ? "" : "/metadata");
            const auto* own = sim::lookup(node.section.places, key);
            const Place place = own ? *own : container.place_of_new(image.prefix + "LOG_DIRS");
            node.section.places.emplace(Change::kVolumes, place.with(moved));
        }
    }
    if (!node.has_volume && is_manual) {
        node.section.places.emplace(
            Change::kVolumes, manual_place("Give each node a persistent volume at " + image.volume +
                                           ", and set log.dirs to that folder"));
    }
    if (node.has_volume || is_manual || !eraser_of(image.volume, container)) return;
    for (const Place& place : container.places_of_volume(image.volume)) {
        node.section.places.emplace(Change::kVolumes, place);
    }
}

/// The results of following a container's command.
struct CommandEffects {
    std::map<std::string, Variable> environment;  // The variables after `export` and `unset`.
    std::map<std::string, std::string> shell;     // The values of all variables of the shell.
    std::vector<Written> overrides = {};          // The values of --override.
    std::vector<ShellWord> other_words = {};      // The words that were not interpreted.
};

CommandEffects follow_command(const Container& container) {
    CommandEffects effects{container.environment, {{"HOSTNAME", "${metadata_name}"}}};
    effects.other_words = container.preparation;
    for (const auto& [name, each] : container.environment) effects.shell[name] = each.setting.value;
    Reading unused;
    std::string verb;  // The last word that was not an assignment.
    for (const ShellWord& word : container.command) {
        const std::size_t equals = word.text.find('=');
        const std::string name = word.text.substr(0, equals);
        const bool is_assignment =
            equals != name.npos && name.find_first_not_of(kVariableLetters) == name.npos;
        Written setting{name, "${" + name + "}", word.path, word.line};
        if (!word.is_conditional)
            setting.value = verb == "unset" ? ""
                                            : with_variables(word.text.substr(equals + 1),
                                                             effects.shell, unused);
        if (verb == "--override") {
            // If a variable provides the key, let check_script() reject the option.
            if (has_any_part(name, "$"))
                effects.other_words.push_back({"--override=", word.path, word.line, false});
            effects.overrides.push_back(setting);
        } else if (is_assignment || verb == "unset") {
            effects.shell[name] = setting.value;
            // An assignment without `export` may not reach Kafka, so it is not fully understood.
            if (verb != "export") effects.other_words.push_back(word);
            if (!name.starts_with("KAFKA_") && !container.environment.contains(name) &&
                is_assignment)
                continue;
            effects.environment.insert_or_assign(
                name, Variable{setting,
                               manual_place(fmt::format("In the command of {}, export {}={{value}}",
                                                        container.name, name),
                                            word.path, word.line)});
            if (verb == "unset" && !word.is_conditional) effects.environment.erase(name);
        } else if (verb != "--config") {
            effects.other_words.push_back(word);
        }
        if (!is_assignment || verb == "--override") verb = word.text;
    }
    return effects;
}

/// Reports the parts of a script that may change the configuration in a way that is not understood.
void check_script(const std::vector<ShellWord>& words, Configuration& node, Reading& reading) {
    for (const auto& [text, path, line, is_conditional, is_read] : words) {
        if (names_replication(text) ||
            has_any_part(text,
                         "log.dir log.flush process.roles zookeeper.connect= _PROCESS_ROLES= "
                         "_LOG_DIRS= =--override --override=")) {
            return reading.reject(
                path, line,
                "command seems to configure replication, roles or storage with a script; expected "
                "exported variables, --override or a mounted server.properties. You can instead "
                "pass the server.properties of a running broker");
        }
        for (const std::string key : {"node.id", "broker.id", "broker.rack", "advertised.listeners",
                                      "controller.quorum.voters"}) {
            if (has_any_part(text, key)) node.put({key, "${" + key + "}", path, line});
        }
        const bool is_edit =
            sim::contains(parts_of("sed source . eval envsubst cp tee", ' '), text) ||
            has_any_part(text, ">>");
        node.is_edited |= is_edit;
        const bool is_own_script =
            text.ends_with(".sh") &&
            !has_any_part(text, "kafka-s kafka-topics start-kafka /run.sh /bitnami/");
        if (is_own_script && !is_read && !has_any_part(text, "wait-for kafka-acls")) {
            reading.ask(fmt::format("{}, because the script in line {} of {} is in no input.",
                                    kUseSettingsInEffect, line, path));
        }
        if (is_edit || is_own_script) {
            reading.ignore(
                Note::Weight::kLoss,
                "A start script may change the configuration in ways that the audit cannot follow. "
                "Use --bootstrap-server to read the settings that are in effect.",
                path, line);
        }
    }
}

/// Returns the settings that the image derives from the environment variables.
std::vector<Variable> settings_of_variables(const Container& container, const ContainerImage& image,
                                            Reading& reading) {
    std::vector<Variable> settings;
    auto all = container.environment;
    for (const std::string& each :
         parts_of(image.prefix == "KAFKA_CFG_" ? kBitnamiAliases : "", ' ')) {
        const auto names = parts_of(each, '=');
        if (auto alias = all.extract("KAFKA_" + names[0]))
            all.insert_or_assign(image.prefix + names.back(), alias.mapped());
    }
    for (auto& [name, variable] : all) {
        Written& setting = variable.setting;
        const bool is_setting =
            name.starts_with(image.prefix) && !has_any_part(name, kOtherVariables);
        if (name == image.topics_variable && !name.empty()) {
            read_created_topics(variable, reading);
        } else if (name.ends_with("RACK_COMMAND")) {
            settings.push_back(
                {{"broker.rack", "$" + name, setting.path, setting.line}, variable.place});
        } else if (name == "KAFKA_CREATE_TOPICS" || !is_setting) {
            ignore_variable(name, setting.path, setting.line, reading);
        } else if (!setting.value.empty() || image.names == "apache/kafka") {
            setting.key = key_of_variable(name.substr(image.prefix.size()));
            settings.push_back(std::move(variable));
        }
    }
    return settings;
}

/// Removes the settings that the log.dirs of the image's script overrides. These are log.dir, and
/// a log.dirs that is not from a variable. read_broker_storage() then uses the image's folder.
void remove_overridden_logs(const std::vector<Variable>& variables, Configuration& node,
                            Reading& reading) {
    const bool has_variable = std::ranges::any_of(
        variables, [](const Variable& each) { return each.setting.key == "log.dirs"; });
    for (const auto& key : parts_of(has_variable ? "log.dir" : "log.dir log.dirs", ' ')) {
        const auto removed = node.settings.extract(key);
        if (!removed) continue;
        node.section.places.erase(key);
        reading.ignore(Note::Weight::kLoss,
                       key + " has no effect, because the image sets log.dirs.",
                       removed.mapped().path, removed.mapped().line);
    }
}

/// Sets the default server.properties of apache/kafka, which is docker/server.properties. Any fix
/// must be manual, because setting one variable makes the image ignore that whole file.
void put_apache_defaults(Configuration& node) {
    node.put_defaults(fmt::format("{} log.dirs=/tmp/kraft-combined-logs", kSampleSettings));
    node.section.for_other_keys =
        manual_place("Configure the node fully by variables, with KAFKA_{KEY}={value}", node.path);
}

/// Returns the variables with the names that the start script of Debezium's image gives them.
std::map<std::string, Variable> debezium_variables(Container container,
                                                   const Deployment& deployment) {
    auto& all = container.environment;
    const auto suggest = [&](const std::string& name, const std::string& value) {
        all.emplace(name, Variable{{name, value, container.path, container.line},
                                   container.place_of_new(name)});
    };
    all.erase("KAFKA_LOG_DIRS");
    for (const std::string name :
         {"ZOOKEEPER_CONNECT", "BROKER_ID", "NODE_ID", "ADVERTISED_HOST_NAME", "ADVERTISED_PORT"}) {
        if (auto own = all.extract(name)) all.insert_or_assign("KAFKA_" + name, own.mapped());
    }
    suggest("KAFKA_ADVERTISED_HOST_NAME",
            all.contains("HOST_NAME") ? container["HOST_NAME"] : "${status_podIP}");
    const std::string role = container["NODE_ROLE"];
    if (all.contains("CLUSTER_ID") || deployment.version >= KafkaVersion{4, 0} ||
        (!deployment.version && !all.contains("KAFKA_ZOOKEEPER_CONNECT"))) {
        all.erase("KAFKA_ZOOKEEPER_CONNECT");
        all.erase("NODE_ROLE");
        suggest("KAFKA_PROCESS_ROLES",
                role.empty() || role == "combined" ? "broker,controller" : role);
    } else {
        suggest("KAFKA_ZOOKEEPER_CONNECT", "0.0.0.0:2181");
    }
    return all;
}

}  // namespace

Container::Kind Container::kind() const {
    if (has_any_part(image + ":", "zookeeper: zookeeper@ k8szk:") ||
        word_with(command, "zookeeper-server-start zkServer.sh"))
        return Kind::kZooKeeper;
    std::string names;
    for (const auto& [key, each] : follow_command(*this).environment) {
        if (key.starts_with("KAFKA_") && each.setting.value != "ignored") names += key + " ";
    }
    const bool has_listeners = has_any_part(names, "_LISTENERS _ADVERTISED_");
    const bool has_quorum =
        has_any_part(names, "KAFKA_ZOOKEEPER_CONNECT CFG_ZOOKEEPER_CONNECT _PROCESS_ROLES");
    // Check the command, because Kafka images are also used to run command-line tools.
    const bool starts_kafka = command.empty() || command[0].text == "start" ||
                              word_with(command, "start-kafka docker/run /run.sh docker/launch");
    const bool is_known = image_among(kKafkaImages, image).names != ":" ||
                          environment.contains("KAFKA_KRAFT_CLUSTER_ID");
    return (has_listeners && has_quorum) || (is_known && starts_kafka) || !started_file().empty()
               ? Kind::kKafka
               : Kind::kOther;
}

std::string Container::operator[](const std::string& variable) const {
    return environment.contains(variable) ? environment.at(variable).setting.value : "";
}

std::string Container::started_file() const {
    const ShellWord* word = word_with(command, "kafka-server-start");
    Reading unused;
    return word && word != &command.back()
               ? with_variables(word[1].text, follow_command(*this).shell, unused)
               : "";
}

std::vector<std::string> Container::configuration_paths() const {
    // A path such as ./a or ${HOME}/a is known only by its end.
    if (const std::string started = started_file(); !started.empty())
        return {started.substr(started.starts_with("./") ? 1 : started.rfind('}') + 1)};
    const ContainerImage& known = image_among(kKafkaImages, image);
    auto paths = parts_of(known.files, ' ');
    Reading unused;
    // Apache's image uses its default file only if no variable is a setting.
    if (known.names == "apache/kafka" && settings_of_variables(*this, known, unused).empty())
        paths.push_back("/etc/kafka/docker/server.properties");
    return paths;
}

Configuration read_kafka_container(Container container, Configuration node, Reading& reading) {
    const ContainerImage& image = conventions_of(container, reading);
    const bool has_file = node.section.for_other_keys.has_value();
    const bool skips_image_script =
        !container.started_file().empty() &&
        !word_with(container.command, "docker/configure kafka/setup.sh KafkaDockerWrapper");
    const CommandEffects effects = follow_command(container);
    container.environment = effects.environment;
    if (image.names == "debezium/kafka:")
        container.environment = debezium_variables(container, reading.deployment);
    const Place as_option = manual_place("Give each broker --override {key}={value}");
    if (!has_file && skips_image_script) {
        node.put_defaults(fmt::format("{} log.dirs=/tmp/kafka-logs", kSampleSettings));
        node.section.for_other_keys = as_option;
        reading.assume(Note::Weight::kLoss,
                       "The server.properties in the image is the sample that comes with Kafka.",
                       node.path, node.line);
    } else if (!has_file) {
        if (image.has_sample_settings) node.put_defaults(kSampleSettings);
        node.section.for_other_keys = container.place_of_new(image.prefix + "{KEY}");
    }
    // Only the image's script turns variables into settings. Bitnami's script leaves a mounted file
    // unchanged.
    const bool uses_variables = !skips_image_script && !(has_file && image.prefix == "KAFKA_CFG_");
    if (!uses_variables && node["log.dir"].empty() && node["log.dirs"].empty())
        node.put_defaults("log.dirs=/tmp/kafka-logs");
    const auto variables = settings_of_variables(container, image, reading);
    for (const auto& [setting, place] : variables) {
        if (uses_variables) node.put(setting, place);
    }
    // The scripts of all images but Apache's set log.dirs, even in a mounted file.
    if (uses_variables && image.names != "apache/kafka" &&
        (!has_file || has_any_part(container.image, "wurstmeister/ debezium/")))
        remove_overridden_logs(variables, node, reading);
    for (const Written& each : effects.overrides) node.put(each, as_option);
    for (const auto& [setting, place] : variables) {
        if (uses_variables || node[setting.key] == setting.value ||
            !find_key(node.section.scope, setting.key))
            continue;
        reading.ignore(
            Note::Weight::kLoss,
            fmt::format("The KAFKA_ variables have no effect, because {}.",
                        skips_image_script ? "the command runs kafka-server-start directly"
                                           : "server.properties is mounted"),
            setting.path, setting.line);
    }
    if (node.settings.empty() && image.names == "apache/kafka") put_apache_defaults(node);
    check_script(effects.other_words, node, reading);
    if (node["zookeeper.connect"].empty() && node["process.roles"].empty()) {
        node.put_defaults("process.roles=broker,controller");
        if (container.is_in_pod && node.nodes > 1 && image.names != "/confluent-local:" &&
            reading.errors.empty()) {
            reading.reject(node.path, node.line,
                           "no setting joins the pods into a cluster; expected process.roles or "
                           "zookeeper.connect");
        }
    }
    for (const auto& [name, each] : container.environment) {
        if (name == "CLUSTER_ID" || (name.starts_with("KAFKA_") && name.ends_with("_CLUSTER_ID")))
            node.identity.emplace_back(each.setting).key = "the cluster id";
    }
    node.orchestration.name = container.name;
    read_broker_storage(container, image, node, reading);
    return node;
}

std::string how_to_describe_broker(const std::vector<Container>& containers) {
    const std::string otherwise =
        "pass the broker's server.properties instead of this file, or read the running cluster "
        "with --bootstrap-server";
    for (const Container& each : containers) {
        if (image_among(kKafkaImages, each.image).names != ":") continue;
        for (const auto& [name, variable] : each.environment) {
            if (!name.starts_with("KAFKA_") || !name.ends_with("_LISTENERS")) continue;
            return fmt::format(
                "{} has listeners, but its image is unknown, and it has neither "
                "KAFKA_PROCESS_ROLES nor KAFKA_ZOOKEEPER_CONNECT. If the image takes its settings "
                "from such variables, add the missing variable. Otherwise, {}",
                each.name, otherwise);
        }
    }
    return "expected a known image of Kafka, kafka-server-start, or KAFKA_LISTENERS together with "
           "KAFKA_PROCESS_ROLES or KAFKA_ZOOKEEPER_CONNECT. For an image of your own, " +
           otherwise;
}

void read_zookeeper_container(const Container& as_written, std::int32_t count, Reading& reading) {
    reading.deployment.zookeepers = std::min(reading.deployment.zookeepers + count, 1000);
    const ContainerImage& image = image_among(kZooKeeperImages, as_written.image);
    const Container container = with_volumes_of(image, as_written);
    if (count > 0) read_zookeeper_settings(container, image.prefix, reading);
    // The first folder contains the snapshots, and the last folder contains the transaction log.
    auto folders = parts_of(image.logs, ',');
    folders.resize(2);
    std::string log_folder;
    const auto take = [&](const std::string& key, const std::string& value) {
        if (!value.starts_with('/')) return;
        if (key == "dataDir" || key == "--data_dir") folders = {value, ""};
        if (key == "ZOO_DATA_DIR") folders[0] = value;
        if (has_any_part(key, "dataLogDir data_log_dir ZOO_DATA_LOG_DIR")) log_folder = value;
    };
    for (const auto& [name, each] : container.environment) take(name, each.setting.value);
    for (const ShellWord& word : container.command)
        take(word.text.substr(0, word.text.find('=')), word.text.substr(word.text.find('=') + 1));
    if (!log_folder.empty()) folders[1] = log_folder;
    Section section{.scope = model::config::Scope::kBroker};
    for (const std::string& folder : folders) {
        if (count == 0 || folder.empty() || !eraser_of(folder, container)) continue;
        ErasedBy& worst = reading.deployment.zookeepers_erased_by;
        worst = std::max(worst, note_lost_folder(container, folder, reading));
        reading.deployment.zookeepers_have_volumes = false;
        if (eraser_of(folder, as_written) != eraser_of(folder, container))
            note_hidden_volume(container, folder, reading);
        for (const Place& place : container.places_of_volume(folder)) {
            section.places.emplace(Change::kVolumes, place);
        }
    }
    reading.deployment.sections.push_back(std::move(section));
}

}  // namespace assize::scenarios::audit
