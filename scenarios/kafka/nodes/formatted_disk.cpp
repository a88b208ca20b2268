#include "scenarios/kafka/nodes/formatted_disk.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <system_error>

#include "model/config/words.h"
#include "model/log/recovery/checkpoint_files.h"
#include "model/rpc/resolve.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/plan/format/java_properties.h"
#include "sim/native/os/output_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

/// Runs Kafka's StorageTool (kafka-storage.sh) to format FOLDER/disk. The tool opens no socket.
sim::Result<void, std::string> run_storage_tool(const Distribution& distribution,
                                                supervisor::Clock clock,
                                                const model::config::Settings& settings,
                                                const std::vector<std::string>& features,
                                                const std::filesystem::path& folder) {
    std::vector<std::string> arguments = {"kafka.tools.StorageTool", "format",   "--cluster-id",
                                          "AAAAAAAAAAAAAAAAAAAAAQ",  "--config", "node.properties"};
    arguments.insert(arguments.end(), features.begin(), features.end());
    TRY(os::write_whole_file(folder / "node.properties", properties_text(settings)));
    TRY(write_logging_settings(folder));
    // In virtual time, the dates and the random ids in the tool's files are always the same.
    supervisor::Sandbox jvm = TRY(jvm_for(distribution, folder, kNoArchive, clock));
    jvm.command.insert(jvm.command.end(), arguments.begin(), arguments.end());
    jvm.output = folder / "format.log";
    const auto done = clock == supervisor::Clock::kVirtual
                          ? run_alone(jvm)
                          : run_to_end(jvm.command, logging_to(jvm.output));
    // Kafka lets only the owner read a snapshot, but several users may share the cache.
    std::error_code ignored;
    for (const auto& each : std::filesystem::recursive_directory_iterator(folder, ignored))
        std::filesystem::permissions(
            each, std::filesystem::perms::group_read | std::filesystem::perms::others_read,
            std::filesystem::perm_options::add, ignored);
    if (done) return done;
    if (done.error().find("ClassNotFoundException") != std::string::npos) {
        return sim::Failure(fmt::format("a jar in `{}` is missing or damaged:\n{}",
                                        distribution.jars.front().parent_path().string(),
                                        done.error()));
    }
    return sim::Failure(fmt::format("Kafka {} cannot format a disk with `{}`:\n{}",
                                    distribution.version, fmt::join(features, " "), done.error()));
}

model::Uuid directory_id(model::BrokerId node, int disk, std::uint64_t directory) {
    // Add 1, because Kafka reserves the directory ids whose first 64 bits are 0.
    return model::Uuid(static_cast<std::uint64_t>(node.value()) + 1,
                       (static_cast<std::uint64_t>(disk) << 32) + directory);
}

}  // namespace

std::vector<std::string> feature_arguments(const model::ClusterConfig& cluster,
                                           const Distribution& distribution) {
    // Older releases have none of the features that a plan can set.
    if (!distribution.is_at_least(4, 0)) return {};
    model::metadata::FeatureLevels levels = cluster.features;
    // If metadata.version is set, Kafka derives the other feature levels from it, but the model
    // does not. So pass all of the model's levels explicitly, to get the same levels in both.
    if (levels.contains(model::metadata::kMetadataVersion)) {
        levels.merge(model::metadata::initial_levels(cluster.features));
    }
    if (distribution.is_at_least(4, 1)) {
        levels.insert({{"share.version", 0}, {"streams.version", 0}});
    }
    std::vector<std::string> arguments;
    for (const auto& [name, level] : levels) {
        arguments.insert(arguments.end(), {"--feature", fmt::format("{}={}", name, level)});
    }
    return arguments;
}

sim::Result<FormattedDisk, std::string> FormattedDisk::prepare(
    const Distribution& distribution, const model::ClusterConfig& cluster,
    const model::NodeConfig& node, const model::config::Settings& settings,
    const std::filesystem::path& folder, supervisor::Clock clock,
    std::optional<std::int32_t> voters) {
    const std::string role = node.is_controller() ? "controller" : "broker";
    model::config::Settings of_tool = {
        {"process.roles", role},
        {"node.id", node.is_controller() ? "1" : "2"},
        {"controller.quorum.voters", "1@localhost:9093"},
        {"controller.listener.names", "CONTROLLER"},
        {"listeners",
         node.is_controller() ? "CONTROLLER://localhost:9093" : "PLAINTEXT://localhost:9092"},
        {"log.dirs", "disk"}};
    if (voters) use_dynamic_quorum(of_tool);
    const auto format =
        [&](const std::string& option) -> sim::Result<std::filesystem::path, std::string> {
        std::vector<std::string> options = feature_arguments(cluster, distribution);
        if (!option.empty()) options.push_back(option);
        const std::uint64_t hash = sim::hash_with_seed(fmt::to_string(fmt::join(options, " ")), 0);
        const auto cached = distribution.derived /
                            fmt::format("{}-{}-{:016x}{}", role, of_tool["node.id"], hash,
                                        clock == supervisor::Clock::kVirtual ? "-of-sandbox" : "");
        TRY(make_once(cached,
                      std::bind_front(run_storage_tool, distribution, clock, of_tool, options)));
        return cached / "disk";
    };

    FormattedDisk disk(cluster.cluster_id, node.id);
    disk.original_ = disk.replacement_ =
        TRY(format(voters && node.is_controller() ? "--no-initial-controllers" : ""));
    std::vector<std::string> initial;
    bool is_voter = false;
    for (const model::NodeConfig& each : cluster.nodes) {
        if (!each.is_controller() || std::ssize(initial) == voters.value_or(0)) continue;
        is_voter |= each.id == node.id;
        of_tool["node.id"] = std::to_string(each.id.value());  // The tool needs one of the voters.
        initial.push_back(fmt::format("{}@{}:{}:{}", each.id.value(), each.name(),
                                      model::rpc::kControllerPort.value(),
                                      to_string(directory_id(each.id, 1, 1))));
    }
    if (is_voter)
        disk.original_ =
            TRY(format(fmt::format("--initial-controllers={}", fmt::join(initial, ","))));
    // This key is not a list. Splitting "a,/b" would give a path outside the node's folder.
    if (settings.contains("metadata.log.dir"))
        disk.folders_.push_back(folder / settings.at("metadata.log.dir"));
    for (const std::string_view each : model::config::Words(settings.at("log.dirs"), ',')) {
        const std::filesystem::path path = folder / each;
        if (!sim::contains(disk.folders_, path)) disk.folders_.push_back(path);
    }
    return disk;
}

sim::Result<void, std::string> FormattedDisk::write(int disk) const {
    std::error_code error;
    std::filesystem::create_directories(folders_.front(), error);
    std::filesystem::copy(disk == 1 ? original_ : replacement_, folders_.front(),
                          std::filesystem::copy_options::recursive, error);
    if (error) {
        return sim::Failure(fmt::format("cannot copy {} to {}: {}", original_.string(),
                                        folders_.front().string(), error.message()));
    }
    for (std::uint64_t number = 0; const std::filesystem::path& folder : folders_) {
        const model::Uuid id = directory_id(node_, disk, ++number);
        TRY(os::write_whole_file(folder / "meta.properties",
                                 model::log::write_meta_properties({cluster_id_, node_, id})));
    }
    return {};
}

}  // namespace assize::scenarios::real
