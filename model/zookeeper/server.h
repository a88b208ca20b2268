#pragma once

#include <cstdint>
#include <vector>

#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/options.h"
#include "sim/fiber.h"

namespace assize::model::zookeeper {

/// Access to a running server from outside its process, for faults and tests.
class ServerView {
public:
    /// Returns true if it has a quorum, as leader or follower, and accepts clients.
    virtual bool is_serving() const = 0;
    /// Returns true if it serves as the leader. A replaced leader may still do so.
    virtual bool is_leader() const = 0;
    /// Returns the last transaction in its tree.
    virtual std::int64_t zxid() const = 0;
    /// Answers exists, get_data or get_children from its tree, without a watch.
    virtual Reply read(const Request& request) const = 0;
    /// Returns the ids of the open sessions, ascending.
    virtual std::vector<std::int64_t> sessions() const = 0;
    /// Ends a session as if its timeout had passed. Returns false, and does nothing, unless this is
    /// the leader and the session is open.
    virtual bool expire_session(std::int64_t session) = 0;

protected:
    ~ServerView() = default;
};

/// Body of a server's process: recovers from its host's disk, joins the ensemble, and serves
/// clients on kClientPort. Returns only if the disk fails. `view` points to the server meanwhile,
/// and is null once the fiber has returned or unwound. A crashed server does not serve until then.
/// Source: ZooKeeper 3.8, QuorumPeerMain.
void run_server(sim::Fiber& fiber, const zab::PeerOptions& options, ServerView*& view);

}  // namespace assize::model::zookeeper
