#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "model/zookeeper/server_context.h"
#include "model/zookeeper/write_validator.h"

namespace assize::model::zookeeper {

/// The work of a serving leader: it proposes writes, and opens and expires sessions. Deadlines are
/// not replicated, so a new leader gives each session its full timeout.
/// Source: ZooKeeper 3.8, LeaderZooKeeperServer and SessionTrackerImpl.
class Proposer {
public:
    explicit Proposer(const ServerContext& server);

    /// Proposes the outcome of a request. A write fails with kSessionExpired if its session has
    /// ended, and with kSessionMoved if another server has resumed the session.
    void on_submission(zab::Origin origin, const Submission& submission);
    /// Called after each applied transaction.
    void on_applied();

    /// Moves a session to a server. Returns its timeout in milliseconds, or 0 if it has ended.
    std::int32_t resume(std::int64_t session, ServerId server);
    /// Moves the deadline of a session to the first tick after its timeout from now.
    void touch(std::int64_t session);
    /// Expires the sessions whose deadline has passed. Called at each tick.
    void expire_silent_sessions();
    /// Expires a session now. Returns false if it has ended already.
    bool expire(std::int64_t session);

private:
    struct Session {
        std::int32_t timeout_ms;
        std::optional<ServerId> owner;  // The server of its connection, once known.
        sim::MonotonicInstant deadline = sim::MonotonicInstant::origin();
    };

    enum class Expiry : bool { kTimeout, kForced };

    void end(std::int64_t session, Expiry expiry);
    TreeTransaction open(const Submission& submission, ServerId server);
    TreeTransaction write(std::int64_t session, ServerId server, const Request& request);
    void propose(TreeTransaction transaction, std::optional<zab::Origin> origin);

    const ServerContext& server_;
    WriteValidator validator_;
    std::map<std::int64_t, Session> sessions_;  // Open after all proposals.
    std::int64_t last_proposed_ = 0;
};

/// Returns the first multiple of `tick` after `instant`.
sim::MonotonicInstant next_tick(sim::MonotonicInstant instant, sim::Duration tick);

}  // namespace assize::model::zookeeper
