#include "tests/conformance/real/socket_cluster.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <chrono>
#include <span>

#include "model/wire/big_endian.h"
#include "model/wire/frame.h"

namespace assize::conformance {

using namespace sim::literals;

namespace {

bool receive_all(int socket, std::span<std::byte> bytes) {
    return bytes.empty() ||
           recv(socket, bytes.data(), bytes.size(), MSG_WAITALL) == std::ssize(bytes);
}

}  // namespace

void SocketCluster::pass(sim::Duration duration) {
    poll(nullptr, 0, static_cast<int>(duration / 1_ms));
}

std::int64_t SocketCluster::now_ms() const {
    return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
}

bool SocketCluster::is_connection(std::string_view name) const {
    return name.find('@') == std::string_view::npos || name.ends_with("@1");
}

void SocketCluster::send(const std::string& connection, std::vector<std::byte> bytes) {
    if (!sockets_.contains(connection)) {
        os::OwnedDescriptor made(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
        const sockaddr_in to{AF_INET, htons(address_.port), {inet_addr(address_.ip.c_str())}, {}};
        if (connect(made.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0) return;
        const int on = 1;
        setsockopt(made.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        sockets_.emplace(connection, std::move(made));
    }
    ::send(sockets_.at(connection).get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
}

sim::Result<std::vector<std::byte>, NoFrame> SocketCluster::receive(const std::string& connection,
                                                                    sim::Duration patience) {
    const auto found = sockets_.find(connection);
    if (found == sockets_.end()) return sim::Failure(NoFrame::kClosed);
    pollfd waited{found->second.get(), POLLIN, 0};
    if (poll(&waited, 1, static_cast<int>(patience / 1_ms)) <= 0) {
        return sim::Failure(NoFrame::kNone);
    }
    std::array<std::byte, model::wire::kFramePrefixSize> prefix;
    if (!receive_all(waited.fd, prefix)) return sim::Failure(NoFrame::kClosed);
    std::vector<std::byte> frame(model::wire::load_big_endian<std::uint32_t>(prefix.data()));
    if (!receive_all(waited.fd, frame)) return sim::Failure(NoFrame::kClosed);
    return frame;
}

}  // namespace assize::conformance
