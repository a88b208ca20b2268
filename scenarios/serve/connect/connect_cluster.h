#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/serve/connect/connector_files.h"

namespace assize::scenarios::serve {

inline constexpr std::uint16_t kUsualConnectPort = 8083;

/// The circumstances of one worker.
struct WorkerSetup {
    std::filesystem::path folder;       // An empty folder for the worker alone.
    std::filesystem::path seen_folder;  // The same folder, as the worker sees it.
    std::uint16_t own_port;
    std::uint16_t offered_port;  // The other workers reach it at this port of the relay.
    std::int64_t brokers;
    std::vector<std::string> java_options;
};

/// The jars, the plugins and the connectors that the workers of Kafka Connect share.
class ConnectCluster {
public:
    /// Downloads the release of Kafka unless the cache has it.
    /// Requires: first_worker_of(app) is not null.
    /// Fails: A folder of jars is not allowed or is missing, a connector cannot be read, or
    /// find_distribution() fails.
    static sim::Result<ConnectCluster, LoadError> find(const AppPlan& app);

    const std::vector<Connector>& connectors() const { return connectors_; }
    /// Returns a folder in the cache, whose name changes with Java, the jars and the types of the
    /// connectors.
    std::filesystem::path cache_folder() const;
    /// Writes the files of a distributed worker, and returns the command that starts it.
    /// Fails: A file cannot be written.
    sim::Result<std::vector<std::string>, std::string> prepare_worker(
        const ServicePlan& worker, const WorkerSetup& setup) const;

private:
    real::Distribution distribution_;
    std::filesystem::path plugins_;              // An absolute path, or empty.
    std::map<std::string, std::string> config_;  // The settings of the first worker.
    std::vector<Connector> connectors_;
};

}  // namespace assize::scenarios::serve
