#pragma once

#include <cstdint>

namespace assize {

struct ClusterOutcome {
    std::uint64_t trace_hash;
    std::uint64_t emitted;
};

/// Runs a cluster with clients and one fault of each type. The result depends only on the
/// seed.
ClusterOutcome run_cluster_world(std::uint64_t seed);

}  // namespace assize
