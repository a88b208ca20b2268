#pragma once

// The remote store of tiered storage, which RemoteStore.java implements. Besides the segments, its
// folder has the file "faults" with lines such as "broker-1 hangs", or "broker-1 2000" for a delay
// in milliseconds. The size of a file NAME.count is the number of calls of that kind.

#include "scenarios/kafka/nodes/distribution.h"

namespace assize::scenarios::real {

/// Compiles the plugin once, and creates an empty store below the folder of the nodes.
sim::Result<void, std::string> install_remote_store(const Distribution& distribution,
                                                    const std::filesystem::path& folder);
/// Adds the plugin and the scenario's own remote.* keys to the settings of a broker.
void add_remote_store(model::config::Settings& file, const model::ClusterConfig& cluster,
                      const model::NodeConfig& node);
sim::Result<void, std::string> write_store_faults(const std::filesystem::path& folder,
                                                  const std::string& lines);
/// Returns a note on the use of the store. If nothing was read from it, the run is undecided.
std::string report_on_remote_store(const std::filesystem::path& folder,
                                   std::vector<std::string>& unknowns);

}  // namespace assize::scenarios::real
