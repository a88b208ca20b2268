#include "scenarios/kafka/nodes/remote_store.h"

#include <fmt/format.h>

#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/plan/withheld_keys.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kSourceOfStore =
#include "scenarios/kafka/nodes/RemoteStore.java.inc"
    ;

std::string store_folder() {
    return data_folder_of("remote-store");
}

}  // namespace

sim::Result<void, std::string> install_remote_store(const Distribution& distribution,
                                                    const std::filesystem::path& folder) {
    const auto cache =
        distribution.derived / fmt::format("store-{:016x}", sim::hash_with_seed(kSourceOfStore, 0));
    TRY(make_once(cache, [&](const std::filesystem::path& part) {
        return compile_java(distribution, {{"RemoteStore.java", kSourceOfStore}}, part);
    }));
    TRY(write_store_faults(folder, ""));
    std::error_code error;
    std::filesystem::copy(cache / "classes", folder / store_folder(), error);
    if (error) return sim::Failure("cannot copy the plugin for tiered storage: " + error.message());
    return {};
}

void add_remote_store(model::config::Settings& file, const model::ClusterConfig& cluster,
                      const model::NodeConfig& node) {
    file["remote.log.storage.system.enable"] = "true";
    file["remote.log.storage.manager.class.name"] = "RemoteStore";
    if (!node.is_broker()) return;
    const auto brokers = std::ranges::count_if(cluster.nodes, &model::NodeConfig::is_broker);
    file.insert({{"remote.log.storage.manager.class.path", store_folder() + "/"},
                 {"remote.log.storage.manager.impl.prefix", "rsm.config."},
                 {"remote.log.metadata.manager.impl.prefix", "rlmm.config."},
                 {"remote.log.metadata.manager.listener.name", "PLAINTEXT"},
                 {"rsm.config.folder", store_folder()},
                 {"rlmm.config.remote.log.metadata.topic.num.partitions", "2"},
                 {"rlmm.config.remote.log.metadata.topic.replication.factor",
                  std::to_string(std::min<std::int64_t>(brokers, 3))}});
    for (const auto* settings : {&node.settings, &cluster.settings}) {
        for (const auto& [key, value] : *settings) {
            if (tunes_tiered_storage(key)) file.emplace(key, value);
        }
    }
}

sim::Result<void, std::string> write_store_faults(const std::filesystem::path& folder,
                                                  const std::string& lines) {
    return os::write_whole_file(folder / store_folder() / "faults", lines);
}

std::string report_on_remote_store(const std::filesystem::path& folder,
                                   std::vector<std::string>& unknowns) {
    const auto count = [&](const std::string& name) {
        return os::read_whole_file(folder / store_folder() / (name + ".count")).value_or("").size();
    };
    if (count("read") == 0)
        unknowns.emplace_back(
            "no record was read from the remote store (see "
            "docs/guides/upgrades.md#tiered-storage)");
    return fmt::format(
        "the remote store received {} segments, served {} reads and deleted {} segments. Its "
        "faults affected {} calls",
        count("indexes"), count("read"), count("delete"), count("fault"));
}

}  // namespace assize::scenarios::real
