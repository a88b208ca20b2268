#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/serve/gateway/real_clients.h"

namespace assize::scenarios::serve {

/// The position of the application in its input topics.
struct AppPosition {
    bool has_input = false;
    bool has_fetched = true;    // True if the application has fetched all records.
    bool has_committed = true;  // True if its groups have committed everything that they read.
    /// The partitions that have unfinished work, keyed by a description of that work.
    std::map<std::string_view, std::vector<std::string>> lacks;
    /// The number of offsets of each input topic, which is an upper bound for its number of
    /// records.
    std::map<std::string, std::int64_t> offsets;
    /// True if no commits show the progress in an input topic, because the application has no group
    /// for it or has never tried to commit.
    bool has_ungrouped_input = false;
    std::set<std::string> unfinished;  // The input topics that have uncommitted records.
};

/// Returns true if a producer of the scenario writes to the topic.
bool is_fed(const Plan& plan, const std::string& topic);

/// Returns the application's position in its input topics. Each topic that a group of the
/// application reads is an input. A topic that the application reads without a group is an input
/// only if a producer or the load of the scenario writes to it.
AppPosition position_of_app(const RealClients& clients, const monitor::ClusterStatus& status);

/// Returns a sentence about the work that the application has not done.
std::string lack_of_app(const RealClients& clients);

}  // namespace assize::scenarios::serve
