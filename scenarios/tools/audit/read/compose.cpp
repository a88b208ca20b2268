#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "model/config/value.h"
#include "model/metadata/topic_name.h"
#include "scenarios/tools/audit/read/compose_services.h"
#include "scenarios/tools/audit/read/nodes.h"
#include "scenarios/tools/audit/read/places.h"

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
};

// The last entry matches all other images.
// Source: the Dockerfile and the start script of each image.
const ContainerImage kKafkaImages[] = {
    {"apache/kafka", "KAFKA_", "/var/lib/kafka/data", "/tmp/kafka-logs"},
    {"/cp-kafka: /cp-server: /cp-enterprise-kafka:", "KAFKA_", "/var/lib/kafka/data",
     "/var/lib/kafka/data"},
    {"/confluent-local:", "KAFKA_", "/var/lib/kafka/data", "/tmp/kraft-combined-logs", true},
    {"bitnami/kafka: bitnamilegacy/kafka: bitnamisecure/kafka:", "KAFKA_CFG_", "/bitnami/kafka",
     "/bitnami/kafka/data", true},
    {"wurstmeister/kafka:", "KAFKA_", "/kafka", "/kafka/kafka-logs-$HOSTNAME", true},
    {"strimzi/kafka:", "KAFKA_", "/var/lib/kafka/data", "/tmp/kafka-logs", true},
    {":", "", "", ""},
};
const ContainerImage kZooKeeperImages[] = {
    {"/cp-zookeeper:", "", "", "/var/lib/zookeeper/data,/var/lib/zookeeper/log"},
    {"bitnami", "", "", "/bitnami/zookeeper"},
    {"wurstmeister/", "", "", "/opt/zookeeper-3.4.13/data"},
    {":", "", "", "/data,/datalog"},
};

/// Bitnami's image normally takes settings from variables named KAFKA_CFG_*. It also accepts the
/// variables that match these words without the "CFG_".
constexpr std::string_view kBitnamiAliases =
    "LISTENER _ID PROCESS_ROLES QUORUM_VOTERS REPLICATION_FACTOR MIN_ISR LOG_DIRS "
    "LOG_FLUSH_INTERVAL "
    "LOG_RETENTION LOG_SEGMENT_BYTES MESSAGE_MAX_BYTES NUM_PARTITIONS _THREADS SOCKET_ SSL_ "
    "ZOOKEEPER_CONNECT DELETE_TOPIC_ENABLE AUTO_CREATE_TOPICS_ENABLE";
/// A variable whose name contains one of these words is not a Kafka setting. Such a variable
/// configures the container or the JVM.
constexpr std::string_view kOtherVariables =
    "_OPTS JMX LOG4J TOPICS_SEPARATOR KAFKA_VERSION KAFKA_HOME CLUSTER_ID ENABLE_KRAFT";

const ContainerImage& image_among(std::span<const ContainerImage> images, const std::string& name) {
    return *std::ranges::find_if(
        images, [&](const ContainerImage& each) { return has_any_part(name + ":", each.names); });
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
    if (!version || !has_any_part(image, "/cp- /confluent-local")) return version;
    const auto [major, minor] = *version;
    if (major >= 7) return KafkaVersion{major - 4, minor};
    if (major >= 5) return KafkaVersion{2, major == 5 ? minor : minor + 6};
    return major == 4 ? KafkaVersion{1, minor} : KafkaVersion{0, 11};
}

/// Returns the source of the innermost mount that contains the folder. Returns an empty string if
/// no mount contains the folder.
std::string source_of(const std::string& folder, const std::map<std::string, std::string>& mounts) {
    std::string found;
    for (const auto& [target, source] : mounts) {
        if ((folder + "/").starts_with(target + "/")) found = source;
    }
    return found;
}

/// Returns true if the folder is stored in a named volume or in a folder of the host.
bool is_on_volume(const std::string& folder, const std::map<std::string, std::string>& mounts) {
    const std::string source = source_of(folder, mounts);
    return !source.empty() && source != ComposeService::kInMemory;
}

void note_lost_folder(const ComposeService& service, const std::string& folder, Reading& reading) {
    const bool is_in_memory =
        source_of(folder, service.mounts(reading)) == ComposeService::kInMemory;
    if (is_in_memory) reading.deployment.erased_by = ErasedBy::kEachRestart;
    reading.assume(Note::Weight::kLoss,
                   fmt::format("The data is {}, because {} is not on a named volume.",
                               is_in_memory ? "in memory" : "inside a container", folder),
                   service.parts.back().file->path, service.parts.back().node->line);
}

/// Returns the words of a shell command, without quotes and separators.
std::vector<std::string> words_of_command(std::string command) {
    std::ranges::replace_if(
        command,
        [](char c) { return std::string_view("\n\t\"';\\").find(c) != std::string_view::npos; },
        ' ');
    return parts_of(command, ' ');
}

/// Adds the topics that a command creates with `kafka-topics --create` and an explicit replication
/// factor. Returns false if the command may also create other topics.
bool read_topics_of_command(const ComposeService& service, std::string command, Reading& reading) {
    const auto& [file, node] = service.with("command");
    std::ranges::replace(command, '=', ' ');
    const std::vector<std::string> words = words_of_command(command);
    const auto is_tool = [](const std::string& word) { return has_any_part(word, "kafka-topics"); };
    bool are_all_known = true;
    for (auto call = std::ranges::find_if(words, is_tool); call != words.end();) {
        const auto end = std::find_if(call + 1, words.end(), is_tool);
        const std::span<const std::string> options(std::exchange(call, end), end);
        if (!sim::contains(options, "--create")) continue;
        Topic topic{.name = "created-by-" + service.name, .replication_factor = 0};
        for (std::size_t i = 0; i + 1 < options.size(); ++i) {
            const std::string& value = options[i + 1];
            if (options[i] == "--topic" && model::metadata::is_valid_topic_name(value)) {
                topic.name = value;
            } else if (options[i] == "--replication-factor") {
                const std::int64_t replicas = model::config::read_number(value).value_or(0);
                topic.replication_factor =
                    static_cast<std::int16_t>(std::clamp<std::int64_t>(replicas, 0, 2000));
            } else if (options[i] == "--config" && i + 2 < options.size()) {
                reading.set(model::config::Scope::kTopic,
                            {value, options[i + 2], file->path, node->line}, topic.config);
            }
        }
        are_all_known &= topic.replication_factor > 0;
        if (topic.replication_factor > 0) reading.deployment.topics.push_back(std::move(topic));
    }
    return are_all_known;
}

void read_broker_storage(const ComposeService& service, const ContainerImage& image,
                         Configuration& node, Reading& reading) {
    auto mounts = service.mounts(reading);
    // If the image's default log folder is its volume folder, the image declares this folder as a
    // volume. Unless the user mounts something at this folder, Docker creates an anonymous volume.
    // The anonymous volume hides any mount of a parent folder.
    if (image.logs == image.volume) mounts.emplace(image.volume, "");
    std::string logs = node["log.dirs"].empty() ? node["log.dir"] : node["log.dirs"];
    if (logs.empty()) logs = image.logs;
    // If the log path contains $HOSTNAME and the service has no fixed hostname, each new container
    // uses a new log folder. The node then loses its data even if the folder is on a volume.
    const bool is_renamed = has_any_part(logs, "$HOSTNAME") && !service["hostname"];
    const bool is_manual = node.section.for_other_keys->edit.kind == Edit::Kind::kManual;
    for (const std::string key : {"log.dirs", "metadata.log.dir"}) {
        for (const std::string& folder : parts_of(key == "log.dirs" ? logs : node[key], ',')) {
            if (is_on_volume(folder, mounts) && !is_renamed) continue;
            note_lost_folder(service, folder, reading);
            node.has_volume = false;
            if (is_manual || ((folder + "/").starts_with(image.volume + "/") && !is_renamed))
                continue;
            // Adding a volume is not enough, so the fix also moves the log folder to
            // `image.volume`. The container's user cannot write to a volume that is mounted at any
            // other folder.
            const std::string moved = image.volume + (key == "log.dirs" ? "" : "/metadata");
            const auto* own = sim::lookup(node.section.places, key);
            Place place = own ? *own : service.place_of_new(image.prefix + "LOG_DIRS");
            place.edit.text.replace(place.edit.text.find("{value}"), 7, moved);
            node.section.places.emplace(Change::kVolumes, place);
        }
    }
    if (!node.has_volume && is_manual) {
        node.section.places.emplace(Change::kVolumes,
                                    manual_place("Give each node a volume at " + image.volume +
                                                 ", and set log.dirs to that"));
    }
    if (node.has_volume || is_manual || is_on_volume(image.volume, mounts)) return;
    for (const Place& place : service.places_of_volume(image.volume)) {
        node.section.places.emplace(Change::kVolumes, place);
    }
}

/// Reads a list of topics such as "orders:4:2,prices:1:1:compact".
void read_created_topics(const ComposeService::Variable& variable, Reading& reading) {
    const auto& [key, list, path, line] = variable.setting;
    std::vector<std::string> written;
    Deployment& deployment = reading.deployment;
    for (const std::string& each : parts_of(list, has_any_part(list, ",") ? ',' : '\n')) {
        auto words = parts_of(each, ':');
        words.resize(std::max<std::size_t>(words.size(), 3));
        if (words[0].empty()) continue;
        Topic topic{.name = words[0]};
        // The whole entry may be an unresolved variable, such as ${TOPICS}. Pass the variable to
        // count(), which reports it as an error.
        if (words[1].empty()) words[1] = words[2] = unresolved_in(each);
        topic.partitions = reading.count({key, words[1], path, line}, 1);
        topic.replication_factor = static_cast<std::int16_t>(
            std::min(reading.count({key, words[2], path, line}, 1), 2000));
        if (words.size() > 3) {
            reading.set(model::config::Scope::kTopic, {"cleanup.policy", words[3], path, line},
                        topic.config);
        }
        words[2] = fmt::format("{{{}={}}}", topic.name, topic.replication_factor);
        written.push_back(fmt::format("{}", fmt::join(words, ":")));
        deployment.topics.push_back(std::move(topic));
    }
    Place place = variable.place;
    place.edit.text.replace(place.edit.text.find("{value}"), 7,
                            fmt::format("{}", fmt::join(written, ",")));
    for (const std::string& each : written) {
        deployment.sections.push_back({model::config::Scope::kTopic,
                                       each.substr(0, each.find(':')),
                                       {{Change::kReplicationFactor, place}}});
    }
}

void put_mounted_properties(const ComposeService& service, const std::string& command,
                            Configuration& node, Reading& reading) {
    const std::vector<std::string> words = words_of_command(command);
    const auto mounts = service.mounts(reading);
    std::string used =
        mounts.contains("/mnt/shared/config") ? "/mnt/shared/config/server.properties" : "-";
    for (std::size_t i = 1; i < words.size(); ++i) {
        if (has_any_part(words[i - 1], "kafka-server-start")) used = words[i];
    }
    for (const Yaml& each : service["configs"].children) {
        if (each["target"].text != used && !each["target"].text.ends_with("/server.properties"))
            continue;
        reading.refuse(node.path, each.line,
                       "the settings are in `configs`; expected a mounted server.properties");
    }
    for (const auto& [target, source] : mounts) {
        const bool is_folder = used.starts_with(target + "/");
        if (!is_folder && target != used && !target.ends_with("/server.properties")) continue;
        const std::string name = source + (is_folder ? used.substr(target.size()) : "");
        const auto file = read_beside(*service.with("volumes").file, name, reading);
        if (!file || file->properties.empty()) {
            return reading.refuse(
                node.path, node.line,
                fmt::format("cannot read {} as properties, which {} mounts", name, service.name));
        }
        node.settings.clear();
        node.put_all(*file);
        node.section.for_other_keys = place_at_end(*file, "{key}={value}");
    }
}

void put_service_variables(const ComposeService& service, const ContainerImage& image,
                           Configuration& node, Reading& reading) {
    for (const auto& [name, variable] : service.environment(reading)) {
        Written setting = variable.setting;
        const bool has_prefix = name.starts_with(image.prefix);
        const bool is_setting = name.starts_with("KAFKA_") &&
                                !has_any_part(name, kOtherVariables) &&
                                (has_prefix || has_any_part(name, kBitnamiAliases));
        if (name == "KAFKA_CREATE_TOPICS" && has_any_part(image.names, "wurstmeister")) {
            read_created_topics(variable, reading);
        } else if (name == "KAFKA_CREATE_TOPICS" || !is_setting) {
            ignore_variable(name, setting.path, setting.line, reading);
        } else if (!setting.value.empty()) {
            setting.key = key_of_variable(name.substr(has_prefix ? image.prefix.size() : 6));
            node.put(setting, variable.place);
        }
    }
}

void put_overrides(ComposeService shell, const std::string& command, Configuration& node,
                   Reading& reading) {
    // The container's shell expands the variables that Compose did not expand.
    for (const auto& [name, each] : shell.environment(reading)) {
        shell.variables[name] = each.setting.value;
    }
    const auto words = words_of_command(command);
    for (std::size_t i = 1; i < words.size(); ++i) {
        if (words[i - 1] != "--override") continue;
        const std::size_t equals = words[i].find('=');
        node.put({words[i].substr(0, equals), shell.resolved(words[i].substr(equals + 1), reading),
                  node.path, node.line});
    }
    node.section = {.scope = node.section.scope};
    node.section.for_other_keys = manual_place("Give each broker --override {key}={value}");
}

Configuration read_broker_service(const ComposeService& service, const ContainerImage& image,
                                  const std::string& command, Reading& reading) {
    Configuration node{.path = service.parts.back().file->path,
                       .line = service.parts.back().node->line};
    if (image.has_sample_settings) node.put_defaults(kSampleSettings);
    const std::size_t defaults = node.settings.size();
    node.section.for_other_keys = service.place_of_new(image.prefix + "{KEY}");
    put_mounted_properties(service, command, node, reading);
    put_service_variables(service, image, node, reading);
    if (has_any_part(command, "--override")) put_overrides(service, command, node, reading);
    if (node.settings.size() == defaults && image.names == "apache/kafka") {
        // No setting is given, so the apache/kafka image uses its default server.properties. Any
        // fix must be manual, because setting one variable makes the image ignore that whole file.
        node.put_defaults(kSampleSettings);
        node.section.for_other_keys = manual_place(
            "Configure the node fully by variables, with KAFKA_{KEY}={value}", node.path);
    }
    if (node["zookeeper.connect"].empty() && node["process.roles"].empty()) {
        node.put_defaults("process.roles=broker,controller");
    }
    const Yaml& count = service["scale"] ? service["scale"] : service["deploy"]["replicas"];
    if (count) {
        node.nodes = reading.count(
            {"replicas", service.resolved(count.text, reading), node.path, count.line}, 0);
    }
    read_broker_storage(service, image, node, reading);
    const char* read = has_any_part(command, "--override --create") ? "command entrypoint" : "";
    for (const auto& [file, part] : service.parts) {
        reading.ignore_unread(*file, *part,
                              fmt::format("image environment env_file extends volumes tmpfs scale "
                                          "deploy.replicas profiles hostname {}",
                                          read));
    }
    return node;
}

void read_zookeeper_service(const ComposeService& service, const std::string& image,
                            Reading& reading) {
    ++reading.deployment.zookeepers;
    Section section{.scope = model::config::Scope::kBroker};
    for (const std::string& folder : parts_of(image_among(kZooKeeperImages, image).logs, ',')) {
        if (is_on_volume(folder, service.mounts(reading))) continue;
        note_lost_folder(service, folder, reading);
        reading.deployment.zookeepers_have_volumes = false;
        for (const Place& place : service.places_of_volume(folder)) {
            section.places.emplace(Change::kVolumes, place);
        }
    }
    reading.deployment.sections.push_back(std::move(section));
}

enum class ServiceKind : std::uint8_t { kBroker, kZooKeeper, kOther };

ServiceKind kind_of_service(const ComposeService& service, const std::string& image,
                            const std::string& command) {
    if (has_any_part(image + ":", "zookeeper:") ||
        has_any_part(command, "zookeeper-server-start")) {
        return ServiceKind::kZooKeeper;
    }
    Reading unused;
    std::string names;
    for (const auto& [name, each] : service.environment(unused)) {
        if (name.starts_with("KAFKA_") && each.setting.value != "ignored") names += name + " ";
    }
    const bool has_listeners = has_any_part(names, "_LISTENERS _ADVERTISED_");
    const bool has_quorum = has_any_part(names,
                                         "KAFKA_ZOOKEEPER_CONNECT CFG_ZOOKEEPER_CONNECT "
                                         "_PROCESS_ROLES");
    // Check the command, because Kafka images are also used to run command-line tools.
    const bool starts_kafka =
        command.empty() ||
        has_any_part(command, "kafka-server-start start-kafka docker/run /run.sh docker/launch");
    const bool is_known = image_among(kKafkaImages, image).names != ":";
    return (has_listeners && has_quorum) || (is_known && starts_kafka) ? ServiceKind::kBroker
                                                                       : ServiceKind::kOther;
}

/// Returns the conventions of the service's image, and takes the Kafka release from the image name.
/// A custom image is recognized by its environment variables.
const ContainerImage& conventions_of(const ComposeService& service, const std::string& image,
                                     Reading& reading) {
    const auto& [file, node] = service.parts.back();
    if (const std::string name = unresolved_in(image); !name.empty()) {
        reading.ignored_names["Unresolved variables in the names of images"].insert(name);
    }
    if (image_among(kKafkaImages, image).names == ":") {
        const auto all = service.environment(reading);
        const bool has_cfg = std::ranges::any_of(
            all, [](const auto& each) { return each.first.starts_with("KAFKA_CFG_"); });
        const char* like =
            has_cfg ? "bitnami/kafka"
            : all.contains("KAFKA_CREATE_TOPICS") || all.contains("KAFKA_ADVERTISED_HOST_NAME")
                ? "wurstmeister/kafka"
                : "confluentinc/cp-kafka";
        reading.assume(Note::Weight::kLoss, fmt::format("An unknown image behaves like {}.", like),
                       file->path, node->line);
        return image_among(kKafkaImages, like);
    }
    auto& version = reading.deployment.version;
    const auto own = release_of_image(image);
    if (own && version && own != version) {
        reading.assume(Note::Weight::kOutage, "All nodes run the oldest of their releases.",
                       file->path, node->line);
    }
    if (own && (!version || own < version)) version = own;
    return image_among(kKafkaImages, image);
}

void read_compose(const std::vector<InputFile>& files, Reading& reading) {
    std::vector<Configuration> nodes;
    Reading unused;  // Discards the notes about the variables of unrelated services.
    const auto services = compose_services(files, reading);
    const auto command_of = [&](const ComposeService& service) {
        const std::string entrypoint = service.text_of("entrypoint", unused);
        return entrypoint + (entrypoint.empty() ? "" : " ") + service.text_of("command", unused);
    };
    const auto kind = [&](const ComposeService& service) {
        return kind_of_service(service, service.text_of("image", unused), command_of(service));
    };
    const auto is_optional = [&](const ComposeService& service) {
        return !service.text_of("profiles", unused).empty();
    };
    const bool starts_brokers = std::ranges::any_of(services, [&](const ComposeService& each) {
        return !is_optional(each) && kind(each) == ServiceKind::kBroker;
    });
    for (const ComposeService& service : services) {
        const std::string command = command_of(service);
        if (!read_topics_of_command(service, command, reading)) {
            reading.ignore(Note::Weight::kLoss,
                           fmt::format("The topics that {} creates are not known. Add a file with "
                                       "the output of kafka-topics --describe.",
                                       service.name),
                           service.parts.back().file->path, service.parts.back().node->line);
        }
        if (kind(service) == ServiceKind::kOther || (starts_brokers && is_optional(service))) {
            reading.ignored_names["Other services, and those that need a profile, are not read"]
                .insert(service.name);
            continue;
        }
        const std::string image = service.text_of("image", reading);
        if (kind(service) == ServiceKind::kZooKeeper) {
            read_zookeeper_service(service, image, reading);
            continue;
        }
        nodes.push_back(read_broker_service(service, conventions_of(service, image, reading),
                                            command, reading));
    }
    if (nodes.empty()) {
        return reading.refuse(files[0].path, files[0].documents[0]["services"].line,
                              "no service is a broker; expected an image of Kafka, or variables "
                              "like KAFKA_PROCESS_ROLES and KAFKA_LISTENERS");
    }
    if (nodes[0]["zookeeper.connect"].empty() || !nodes[0]["process.roles"].empty()) {
        reading.deployment.zookeepers = 0;
        reading.deployment.zookeepers_have_volumes = true;
    }
    add_nodes(nodes, reading);
}

bool is_compose(const InputFile& file) {
    if (file.documents.size() != 1) return false;
    const Yaml& root = file.documents[0];
    // Also accept a file that has networks but no services, because a Compose configuration can be
    // split into several files.
    return !root["image"] &&
           (root["services"].kind == Yaml::Kind::kMap || (root["networks"] && root["version"]));
}

}  // namespace

const Reader kComposeReader = {Format::kCompose, "Docker Compose", is_compose, read_compose};

}  // namespace assize::scenarios::audit
