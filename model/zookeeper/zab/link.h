#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "model/events/zab.h"
#include "model/rpc/frame_reader.h"
#include "model/zookeeper/zab/member.h"
#include "model/zookeeper/zab/packet.h"
#include "sim/network/connection.h"
#include "sim/network/listener.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"

namespace assize::model::zookeeper::zab {

/// A connection between two servers. One fiber creates, reads and destroys it; any may send.
class PeerLink {
public:
    PeerLink(sim::Fiber& fiber, sim::Connection connection);

    /// Queues a packet. It is lost if the connection ends.
    void send(const Packet& packet);
    /// Returns the next packet.
    /// Fails: kSyncLimit if none arrives by the deadline; kBadPacket; kConnectionLost.
    sim::Result<Packet, ZabReason> receive(sim::Fiber& fiber, sim::Deadline deadline);
    /// Makes receive() fail.
    void close();

private:
    void send_queued(sim::Fiber& fiber);

    sim::Connection connection_;
    rpc::FrameReader reader_;
    std::deque<std::vector<std::byte>> queued_;
    sim::Condition has_queued_;
    bool closed_ = false;
    sim::TaskGroup sender_;
};

/// Requires: the port is free.
sim::Listener listen(sim::Fiber& fiber, sim::Port port);

/// Starts a fiber in `tasks` that accepts connections, and one that runs `handler` for each
/// connection from another server. Requires: `member` and `listener` outlive `tasks`.
void accept_servers(const Member& member, sim::Listener& listener, sim::TaskGroup& tasks,
                    std::function<void(sim::Fiber&, ServerId, sim::Connection)> handler);

/// Makes the state of a connection the entry of its server in a map, until the registration is
/// destroyed or a newer connection replaces the entry.
template <class T>
class Registration : sim::NonCopyable {
public:
    Registration(std::map<ServerId, T*>& map, ServerId server, T& state)
        : map_(map), state_(&state) {
        map[server] = state_;
    }
    ~Registration() {
        std::erase_if(map_, [&](const auto& entry) { return entry.second == state_; });
    }

private:
    std::map<ServerId, T*>& map_;
    T* state_;
};

}  // namespace assize::model::zookeeper::zab
