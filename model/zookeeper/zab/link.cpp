#include "model/zookeeper/zab/link.h"

#include <memory>
#include <utility>

#include "sim/invariant.h"
#include "sim/network/network.h"

namespace assize::model::zookeeper::zab {
namespace {

constexpr std::size_t kPacketBytesMax = std::size_t{1} << 30;  // A snapshot is one packet.

}  // namespace

PeerLink::PeerLink(sim::Fiber& fiber, sim::Connection connection)
    : connection_(std::move(connection)), reader_(kPacketBytesMax), sender_(fiber) {
    sender_.spawn([this](sim::Fiber& sending) { send_queued(sending); });
}

void PeerLink::send(const Packet& packet) {
    if (closed_) return;
    queued_.push_back(encode_packet(packet));
    has_queued_.notify_one();
}

sim::Result<Packet, ZabReason> PeerLink::receive(sim::Fiber& fiber, sim::Deadline deadline) {
    const auto frame = reader_.next(fiber, connection_, deadline);
    if (closed_) return sim::Failure(ZabReason::kConnectionLost);
    if (frame) {
        if (auto packet = decode_packet(*frame)) return std::move(*packet);
    } else if (frame.error() == rpc::FrameError::kTimedOut) {
        return sim::Failure(ZabReason::kSyncLimit);
    } else if (frame.error() == rpc::FrameError::kEnded) {
        return sim::Failure(ZabReason::kConnectionLost);
    }
    return sim::Failure(ZabReason::kBadPacket);
}

void PeerLink::close() {
    closed_ = true;
    connection_.close();
}

void PeerLink::send_queued(sim::Fiber& fiber) {
    for (;;) {
        while (queued_.empty()) has_queued_.wait(fiber);
        std::vector<std::byte> frame = std::move(queued_.front());
        queued_.pop_front();
        if (!connection_.send(fiber, std::move(frame))) return close();
    }
}

sim::Listener listen(sim::Fiber& fiber, sim::Port port) {
    auto listener = fiber.process().simulation().network().listen(fiber, port);
    INVARIANT(listener.has_value(), "a host runs one ZooKeeper server");
    return std::move(*listener);
}

void accept_servers(const Member& member, sim::Listener& listener, sim::TaskGroup& tasks,
                    std::function<void(sim::Fiber&, ServerId, sim::Connection)> handler) {
    tasks.spawn([&member, &listener, &tasks, handler](sim::Fiber& accepting) {
        while (auto accepted = listener.accept(accepting)) {
            const auto server = member.server_at(accepted->remote().host);
            if (!server) continue;
            // The body of a fiber must be copyable.
            const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
            tasks.spawn([handler, server, connection](sim::Fiber& fiber) {
                handler(fiber, *server, std::move(*connection));
            });
        }
    });
}

}  // namespace assize::model::zookeeper::zab
