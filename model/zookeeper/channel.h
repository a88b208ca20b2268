#pragma once

#include <deque>
#include <string>

#include "model/rpc/frame_reader.h"
#include "model/zookeeper/jute.h"
#include "sim/network/connection.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"

namespace assize::model::zookeeper {

/// A connection that carries jute frames. Sending never waits: a fiber of the channel does.
class Channel {
public:
    /// Requires: the fiber `owner` destroys the channel, which closes it at once.
    Channel(sim::Fiber& owner, sim::Connection connection);

    sim::HostId peer() const { return connection_.remote().host; }

    /// Does nothing after close().
    void send(Frame frame);
    /// Returns the next frame, without its size.
    sim::Result<wire::Bytes, rpc::FrameError> receive(sim::Fiber& fiber, sim::Deadline deadline) {
        return frames_.next(fiber, connection_, deadline);
    }
    /// Returns the first bytes that receive() did not return, in hex.
    std::string first_bytes() const { return frames_.first_bytes(); }

    /// Closes the connection once the queued frames are sent.
    void close();
    bool is_closed() const { return is_closed_; }
    /// Calls close(), and waits until the frames are sent.
    void flush_and_close(sim::Fiber& fiber, sim::Deadline deadline);

private:
    void send_all(sim::Fiber& fiber);

    sim::Connection connection_;
    rpc::FrameReader frames_{kFrameBytesMax};
    std::deque<Frame> unsent_;
    bool is_closed_ = false;
    sim::Condition changed_;
    sim::TaskGroup sender_;
};

}  // namespace assize::model::zookeeper
