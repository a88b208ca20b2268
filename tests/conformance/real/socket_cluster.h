#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/native/os/owned_descriptor.h"
#include "tests/conformance/script_cluster.h"

namespace assize::conformance {

/// The listener of a node on this machine.
struct NodeAddress {
    std::string ip;
    std::uint16_t port;
};

/// One running node behind real sockets, in real time. Steps can neither stop it nor reach its
/// controller.
class SocketCluster final : public ScriptCluster {
public:
    explicit SocketCluster(NodeAddress address) : address_(std::move(address)) {}

    void pass(sim::Duration duration) override;
    std::int64_t now_ms() const override;
    bool command_node(std::string_view) override { return false; }
    std::optional<model::zookeeper::Reply> ask_zookeeper(
        const model::zookeeper::Request&) override {
        return std::nullopt;
    }
    bool is_connection(std::string_view name) const override;
    void send(const std::string& connection, std::vector<std::byte> bytes) override;
    sim::Result<std::vector<std::byte>, NoFrame> receive(const std::string& connection,
                                                         sim::Duration patience) override;
    void close(const std::string& connection) override { sockets_.erase(connection); }

private:
    NodeAddress address_;
    std::map<std::string, os::OwnedDescriptor> sockets_;
};

}  // namespace assize::conformance
