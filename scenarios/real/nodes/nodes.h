#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "model/cluster.h"
#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/real/nodes/node_process.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::scenarios::real {

/// The real nodes of one run. Their folder keeps NAME.properties, NAME.hosts and NAME.log of each
/// node; its subfolder data/ exists only during the run.
class Nodes {
public:
    /// Reserves addresses, and writes the settings. Starts no node. The
    /// first call for a release or a set of features runs Java for some seconds, and later calls
    /// use the cache. Files of an earlier run in `folder` are replaced.
    /// Fails: refused_settings() is not empty, Kafka refuses the features, or a write fails.
    static sim::Result<std::unique_ptr<Nodes>, std::string> prepare(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const Progress& progress = {});
    Nodes(const Nodes&) = delete;
    Nodes& operator=(const Nodes&) = delete;
    ~Nodes() { stop(); }

    const Addresses& addresses() const { return addresses_; }
    /// Requires: addresses() has the node.
    NodeProcess& node(std::string_view name);

    /// Kills all JVMs, waits for their end, and removes their data. Can be called again.
    void stop();
    /// Returns the processor time, user and system, of the JVMs that have ended: all after stop().
    /// Requires: this process has waited for no other child since prepare().
    sim::Duration cpu_time() const;

private:
    Nodes(Addresses addresses, std::filesystem::path folder);
    /// Like prepare(), with the option that makes Java read or write an archive of classes.
    static sim::Result<std::unique_ptr<Nodes>, std::string> make(
        const Distribution& distribution, const model::ClusterConfig& cluster,
        const std::filesystem::path& folder, const std::string& archive_option);
    static sim::Result<void, std::string> archive_classes(const Distribution& distribution,
                                                          const std::filesystem::path& folder);

    Addresses addresses_;
    std::filesystem::path folder_;
    std::map<std::string, NodeProcess, std::less<>> processes_;
    sim::Duration cpu_time_before_ = sim::Duration::zero();
};

}  // namespace assize::scenarios::real
