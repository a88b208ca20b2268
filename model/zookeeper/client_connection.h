#pragma once

#include <cstdint>
#include <deque>
#include <string_view>

#include "model/zookeeper/channel.h"
#include "model/zookeeper/server_context.h"

namespace assize::model::zookeeper {

/// A server's end of the connection of one client: its requests in order, and its watches.
///
/// Writes and syncs go to the leader on arrival. A read waits for those before it, and is then
/// answered from the local tree, which may be stale.
/// Invariant: the first waiting request, if any, is at the leader.
/// Source: ZooKeeper 3.8, CommitProcessor, FinalRequestProcessor and WatchManager.
/// Departs: the number of waiting requests is not limited (`globalOutstandingLimit`).
class ClientConnection {
public:
    /// `id` identifies the connection in its calls to the leader.
    ClientConnection(sim::Fiber& owner, sim::Connection connection, const ServerContext& server,
                     zab::RequestId id);

    Channel& channel() { return channel_; }
    /// Returns 0 before the connect request.
    std::int64_t session() const { return session_; }

    /// Ask the leader for a session; on_session() follows. A wrong password ends the connection.
    void open_session(std::int64_t session, std::int32_t timeout_ms);
    void resume_session(std::int64_t session, std::string_view password);
    /// Answers the connect request. `timeout_ms` is 0 if the session has ended.
    void on_session(std::int32_t timeout_ms);
    /// Waits for on_session(), or until the connection is closed.
    void wait_for_session(sim::Fiber& fiber);

    void on_frame(const wire::Bytes& frame);
    /// Called with the outcome of the first waiting request, a write.
    void on_written(const Reply& reply);
    /// Called once for each sync, in order.
    void on_synced();
    /// Must be called before a write of this connection is applied. Answers the syncs before it:
    /// one COMMIT may cover the write too, and so precede on_synced().
    void before_write();
    /// Fires the watches for a znode that was created, changed or deleted.
    void on_change(OpCode op, std::string_view path);

    /// Closes the connection, after the frames that are queued. Waiting requests get no reply.
    void close();
    /// Like close(), with an event that gives the reason.
    void reject(std::string_view reason);

private:
    void respond_to_sync();
    void respond_to_reads();
    Reply read(const Request& request);
    void set_watches(const WatchedPaths& watched);
    void respond_to_first(const Reply& reply);
    void fire(EventType type, std::string_view path);

    const ServerContext& server_;
    const zab::RequestId id_;
    std::int64_t session_ = 0;
    bool is_resumed_ = false;
    bool is_attached_ = false;
    sim::Condition attached_;
    std::deque<NumberedRequest> waiting_;
    std::size_t syncs_completed_early_ = 0;
    PathSet data_watches_;  // Also those on missing znodes.
    PathSet child_watches_;
    Channel channel_;
};

}  // namespace assize::model::zookeeper
