#include <fmt/format.h>

#include <algorithm>

#include "scenarios/audit/read/compose_services.h"
#include "scenarios/audit/read/containers.h"
#include "scenarios/audit/read/places.h"
#include "scenarios/plan/format/units.h"

namespace assize::scenarios::audit {

namespace {

/// Requires: `service` outlives the result.
Container container_of(const ComposeService& service, Reading& reading) {
    const auto& [file, node] = service.parts.back();
    Container container{
        .name = service.name,
        .path = file->path,
        .line = node->line,
        .image = service.text_of("image", reading),
        .has_fixed_hostname = bool(service["hostname"]),
        .environment = service.environment(reading),
        .mounts = {{"", ErasedBy::kNewContainer}},
        .place_of_new = [&](const std::string& name) { return service.place_of_new(name); },
        .places_of_volume = [&](const std::string& at) { return service.places_of_volume(at); }};
    for (const char* key : {"entrypoint", "command"}) {
        std::ranges::move(
            shell_words(service.text_of(key, reading), *service.with(key).file, service[key]),
            std::back_inserter(container.command));
    }
    for (const auto& [target, source] : service.mounts(reading)) {
        auto& eraser = container.mounts[target];
        if (source.empty()) eraser = ErasedBy::kNewContainer;
        if (source == ComposeService::kInMemory) eraser = ErasedBy::kEachRestart;
    }
    return container;
}

/// Reads a file of the host that the service mounts.
std::optional<InputFile> read_mounted(const ComposeService& service, const std::string& source,
                                      Reading& reading) {
    return read_beside(*service.with("volumes").file, service["volumes"].line, source, reading,
                       Unreadable::kIsMissing);
}

/// Returns the kind of a service. Any image is a broker if it mounts the server.properties of a
/// broker, unless its command runs one of Kafka's tools.
Container::Kind kind_of_service(const ComposeService& service, Reading& reading) {
    Reading unused;
    const Container container = container_of(service, unused);
    if (container.kind() != Container::Kind::kOther || word_with(container.command, "kafka-"))
        return container.kind();
    for (const auto& [target, source] : service.mounts(unused)) {
        if (!target.ends_with("/server.properties")) continue;
        const auto file = read_mounted(service, source, reading);
        if (file && kServerPropertiesReader.recognises(*file)) return Container::Kind::kKafka;
    }
    return Container::Kind::kOther;
}

void read_zookeeper_service(const ComposeService& service, Reading& reading) {
    Container container = container_of(service, reading);
    auto mounts = service.mounts(reading);
    for (const Yaml& each : service["configs"].children) mounts[each["target"].text];
    for (const auto& [target, source] : mounts) {
        const bool is_folder = target.ends_with("/conf");
        if (!is_folder && !target.ends_with("/zoo.cfg") &&
            !target.ends_with("/zookeeper.properties"))
            continue;
        const auto file = read_mounted(service, source + (is_folder ? "/zoo.cfg" : ""), reading);
        if (!file || file->properties.empty()) {
            reading.ignore(Note::Weight::kLoss,
                           fmt::format("ZooKeeper's settings in {} cannot be read, so their "
                                       "timings and data folders are not simulated.",
                                       target),
                           container.path, container.line);
            continue;
        }
        for (const auto& each : file->properties)
            container.command.push_back(
                {each.key + "=" + each.value, file->path, each.line, false});
    }
    read_zookeeper_container(container, 1, reading);
}

void put_mounted_properties(const ComposeService& service, std::string used, Configuration& node,
                            Reading& reading) {
    const auto mounts = service.mounts(reading);
    if (used.empty())
        used = mounts.contains("/mnt/shared/config") ? "/mnt/shared/config/server.properties" : "-";
    for (const Yaml& each : service["configs"].children) {
        if (each["target"].text != used && !each["target"].text.ends_with("/server.properties"))
            continue;
        reading.reject(node.path, each.line,
                       "the settings are in `configs`; expected a mounted server.properties");
    }
    for (const auto& [target, source] : mounts) {
        const bool is_folder = used.starts_with(target + "/");
        if (!is_folder && target != used && !target.ends_with("/server.properties")) continue;
        const std::string name = source + (is_folder ? used.substr(target.size()) : "");
        const auto file = read_mounted(service, name, reading);
        if (!file || file->properties.empty()) {
            return reading.reject(
                node.path, node.line,
                fmt::format("cannot read {} as properties, which {} mounts", name, service.name));
        }
        node.settings.clear();
        node.put_all(*file);
        node.section.for_other_keys = place_at_end(*file, "{key}={value}");
    }
}

/// Reads a stop_grace_period such as "1m30s", and rounds each of its parts down to whole seconds.
Placed<std::int32_t> stop_grace_period(const ComposeService& service, Reading& reading) {
    const std::string key = "stop_grace_period";
    const auto [file, node] = service.with(key);
    std::int64_t seconds = 0;
    for (std::string text = service[key] ? service.text_of(key, reading) : "10s"; !text.empty();) {
        const std::size_t end = text.find_first_of("0123456789", text.find_first_of("hms"));
        const auto part = format::read_duration(text.substr(0, end));
        if (!part)
            reading.reject(file->path, service[key].line,
                           key + " is not resolved or invalid; expected a time such as 1m30s");
        seconds += part ? part->nanoseconds() / 1'000'000'000 : 0;
        text.erase(0, end);
    }
    return {reading.count({key, std::to_string(seconds), file->path, service[key].line}, 0),
            place_in(*file, *node, {key}, "{value}s")};
}

Configuration read_broker_service(const ComposeService& service, Reading& reading) {
    const Container container = container_of(service, reading);
    Configuration node{.path = container.path, .line = container.line};
    put_mounted_properties(service, container.started_file(), node, reading);
    const Yaml& count = service["scale"] ? service["scale"] : service["deploy"]["replicas"];
    if (count) {
        node.nodes = reading.count(
            {"replicas", service.resolved(count.text, reading), node.path, count.line}, 0);
    }
    node.orchestration.grace_period_seconds = stop_grace_period(service, reading);
    for (const auto& [file, part] : service.parts) {
        reading.ignore_unread(
            *file, *part,
            "image environment env_file extends volumes tmpfs scale deploy.replicas profiles "
            "hostname command entrypoint stop_grace_period");
    }
    return read_kafka_container(container, std::move(node), reading);
}

void read_compose(const std::vector<InputFile>& files, Reading& reading) {
    using enum Container::Kind;
    std::vector<Configuration> nodes;
    std::vector<Container> containers;
    std::string client_values, broker_hosts;
    Reading unused;  // Discards the notes about the variables of unrelated services.
    const auto services = compose_services(files, reading);
    const auto is_optional = [&](const ComposeService& service) {
        return !service.text_of("profiles", unused).empty();
    };
    const bool starts_brokers = std::ranges::any_of(services, [&](const ComposeService& each) {
        return !is_optional(each) && kind_of_service(each, reading) == kKafka;
    });
    for (const ComposeService& service : services) {
        const Container& container = containers.emplace_back(container_of(service, unused));
        const Container::Kind kind = kind_of_service(service, reading);
        read_topics_of_command(container, reading);
        for (const auto& [name, each] : container.environment) {
            if (has_any_part(name, "BOOTSTRAP BROKER") && kind == kOther)
                client_values += "," + each.setting.value;
        }
        if (kind == kOther || (starts_brokers && is_optional(service))) {
            reading
                .ignored_names
                    ["Other services, and those that need a profile, are searched only "
                     "for new topics and clients"]
                .insert(service.name);
        } else if (kind == kZooKeeper) {
            read_zookeeper_service(service, reading);
        } else {
            nodes.push_back(read_broker_service(service, reading));
            broker_hosts += fmt::format(" ,{0}: /{0}:", service.name);
        }
    }
    if (nodes.empty()) {
        return reading.reject(files[0].path, files[0].documents[0]["services"].line,
                              "no service is a broker; " + how_to_describe_broker(containers));
    }
    // A service is a client if one of its variables names a broker, as in BOOTSTRAP=kafka:9092.
    for (Configuration& node : nodes)
        node.orchestration.has_remote_clients = has_any_part(client_values, broker_hosts.substr(1));
    add_container_nodes(nodes, reading);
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
