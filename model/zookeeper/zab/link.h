#pragma once

#include <cstddef>
#include <deque>
#include <vector>

#include "model/facts/zab.h"
#include "model/rpc/frame_reader.h"
#include "model/zookeeper/zab/packet.h"
#include "sim/network/connection.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"

namespace assize::model::zookeeper::zab {

/// A connection between two servers. One fiber creates, reads and destroys it; any may send.
class Link {
public:
    Link(sim::Fiber& fiber, sim::Connection connection);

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

}  // namespace assize::model::zookeeper::zab
