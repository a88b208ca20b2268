#include "scenarios/serve/connect/connect_cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/kafka/nodes/java.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/serve/connect/connect_status.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::serve {

namespace {

using WorkerSettings = std::map<std::string, std::string>;

/// The first three values are those of Kafka's config/connect-distributed.properties.
WorkerSettings default_worker_settings(const WorkerSetup& setup) {
    const std::string replicas = std::to_string(std::min<std::int64_t>(setup.brokers, 3));
    return {{"key.converter", "org.apache.kafka.connect.json.JsonConverter"},
            {"value.converter", "org.apache.kafka.connect.json.JsonConverter"},
            {"offset.flush.interval.ms", "10000"},
            // With Kafka's five minutes, the tasks of a crashed worker would count as stuck.
            {"scheduled.rebalance.max.delay.ms", "10000"},
            // A scan of all jars takes longer than the rest of the start.
            {"plugin.discovery", "service_load"},
            {"config.providers", "env"},
            {"config.providers.env.class",
             "org.apache.kafka.common.config.provider.EnvVarConfigProvider"},
            {"bootstrap.servers", "${env:KAFKA_BOOTSTRAP_SERVERS}"},
            {"group.id", std::string(kConnectGroup)},
            {"config.storage.topic", std::string(kConnectConfigs)},
            {"offset.storage.topic", std::string(kConnectOffsets)},
            {"status.storage.topic", std::string(kConnectStatus)},
            {"config.storage.replication.factor", replicas},
            {"offset.storage.replication.factor", replicas},
            {"status.storage.replication.factor", replicas},
            {"offset.storage.partitions", "1"},
            {"status.storage.partitions", "1"},
            {"listeners", fmt::format("http://127.0.0.1:{}", setup.own_port)},
            {"rest.advertised.port", std::to_string(setup.offered_port)},
            {"plugin.path", setup.seen_folder / "plugins"}};
}

std::string as_property(std::string_view value) {
    std::string text;
    for (const char each : value)
        text += each == '\\' || each == '\n' || each == '\r' ? fmt::format("\\u{:04x}", each)
                                                             : std::string(1, each);
    return text;
}

sim::Result<std::filesystem::path, LoadError> folder_of_jars(const AppPlan& app,
                                                             const std::string& name) {
    const std::filesystem::path folder = std::filesystem::path(app.folder) / name;
    std::error_code error;
    if (!std::filesystem::is_directory(folder, error))
        return sim::Failure(bad_input(fmt::format("{} is not a folder of jars", folder.string())));
    if (const auto allowed = confine_jars(folder); !allowed) {
        return sim::Failure(
            bad_input(fmt::format("Kafka Connect needs {}; {}", folder.string(), allowed.error())));
    }
    return std::filesystem::absolute(folder, error);
}

}  // namespace

sim::Result<ConnectCluster, LoadError> ConnectCluster::find(const AppPlan& app) {
    const ServicePlan& first = *first_worker_of(app);
    ConnectCluster found;
    found.config_ = first.config;
    found.connectors_ = TRY(read_connectors(app.folder, first.connectors));
    if (first.plugins) found.plugins_ = TRY(folder_of_jars(app, *first.plugins));
    const model::ClusterConfig any_cluster;
    real::KafkaChoice release = real::default_kafka_for(any_cluster);
    if (first.release && is_version_of_kafka(*first.release)) {
        release.version = *first.release;
    } else if (first.release) {
        release = {.folder = TRY(folder_of_jars(app, *first.release))};
    }
    const auto say = [](const std::string& step) { fmt::print(stderr, "assize: {}\n", step); };
    auto distribution = real::find_distribution(release, any_cluster, say);
    if (!distribution) return sim::Failure(LoadError{ExitCode::kUnavailable, distribution.error()});
    found.distribution_ = std::move(*distribution);
    return found;
}

std::filesystem::path ConnectCluster::cache_folder() const {
    namespace fs = std::filesystem;
    real::NamedFiles files = distribution_.named_jars();
    std::error_code error;
    for (fs::recursive_directory_iterator
             each(plugins_, fs::directory_options::follow_directory_symlink, error),
         end;
         !error && each != end; each.increment(error)) {
        if (each->path().extension() == ".jar") files[each->path()] = each->path();
    }
    std::string inputs = real::stamp_of(files);
    for (const Connector& each : connectors_) inputs += each.type;
    return distribution_.derived / fmt::format("connect-{:.16}", real::sha256_in_hex(inputs));
}

sim::Result<std::vector<std::string>, std::string> ConnectCluster::prepare_worker(
    const ServicePlan& worker, const WorkerSetup& setup) const {
    WorkerSettings settings = worker.config;
    settings.insert(config_.begin(), config_.end());
    // Assize needs its own provider beside those of the user.
    if (settings.contains("config.providers")) settings["config.providers"] += ",env";
    settings.merge(default_worker_settings(setup));
    std::string properties;
    for (const auto& [key, value] : settings) properties += key + "=" + as_property(value) + "\n";
    TRY(os::write_whole_file(setup.folder / "worker.properties", properties));
    TRY(real::write_logging_settings(setup.folder));

    // Connect takes each jar at the top of its path for a whole plugin, without the other jars.
    std::error_code error;
    std::filesystem::path link = setup.folder / "plugins";
    if (plugins_.empty() || !real::jars_in(plugins_).empty()) {
        std::filesystem::create_directory(link, error);
        link /= "plugin";
    }
    if (!plugins_.empty()) std::filesystem::create_directory_symlink(plugins_, link, error);
    if (error)
        return sim::Failure(fmt::format("cannot make {}: {}", link.string(), error.message()));

    const std::string seen = setup.seen_folder;
    std::vector<std::string> arguments = setup.java_options;
    arguments.insert(arguments.end(), {"-Dlog4j.configuration=file:" + seen + "/log4j.properties",
                                       "-Dlog4j2.configurationFile=" + seen + "/log4j2.properties",
                                       "org.apache.kafka.connect.cli.ConnectDistributed",
                                       seen + "/worker.properties"});
    return real::java_command(distribution_, arguments);
}

}  // namespace assize::scenarios::serve
