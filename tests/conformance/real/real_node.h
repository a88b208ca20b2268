#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "scenarios/kafka/nodes/nodes.h"
#include "sim/result.h"
#include "tests/conformance/real/socket_cluster.h"
#include "tests/conformance/script.h"

namespace assize::conformance {

/// A node that answers requests. Its JVM ends with this object.
struct RealNode {
    NodeAddress address;
    std::unique_ptr<scenarios::real::Nodes> nodes;  // Null if somebody else started the node.
};

/// Starts a node with the usual settings and those of `wanted`, and waits until it is a broker.
/// `on` is "kafka:VERSION" or "kafka:FOLDER"; "port:N" starts nothing, and means 127.0.0.1.
/// Fails: with what is missing, or with the end of the node's log.
sim::Result<RealNode, std::string> start_real_node(const std::string& on,
                                                   const WantedCluster& wanted,
                                                   const std::filesystem::path& folder);

}  // namespace assize::conformance
