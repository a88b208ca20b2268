#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include "model/zookeeper/zab/link.h"
#include "model/zookeeper/zab/member.h"
#include "sim/network/listener.h"

namespace assize::model::zookeeper::zab {

/// The election of a leader: the server with the most recent history that a quorum knows of. It
/// also answers looking servers while this one leads or follows.
///
/// The result is only a proposal. Discovery makes sure that an epoch has at most one leader.
/// Source: ZooKeeper 3.8, FastLeaderElection and QuorumCnxManager.
/// Departs: two servers use their newest connection, whichever of them opened it. A looking server
/// repeats its vote at least every 3.2 s, not 60 s, and replaces connections that are silent.
class FastLeaderElection {
public:
    /// Listens on kElectionPort. Requires: the port is free.
    FastLeaderElection(sim::Fiber& fiber, const Member& member);

    /// Returns the leader, which may be this server.
    ServerId look_for_leader(sim::Fiber& fiber);
    /// Stops naming the last leader to others. The server is silent until it looks again.
    void withdraw() { state_.reset(); }

private:
    /// A candidate. The greater vote wins.
    struct Vote {
        Epoch epoch;
        Zxid zxid;
        ServerId leader;

        auto operator<=>(const Vote&) const = default;
    };
    struct Notification {
        ServerId from;
        PacketType state;
        std::int64_t round;
        Vote vote;
    };
    struct Channel {
        PeerLink link;
        sim::MonotonicInstant heard_at;
    };
    using Notifications = std::map<ServerId, Notification>;

    void on_looking(const Notification& notification, const Vote& own);
    /// Returns true if this server joins the leader of a server that is no longer looking.
    bool on_settled(const Notification& notification);
    /// Returns the number of other servers that name `leader`.
    static std::size_t supporters(const Notifications& notifications, ServerId leader);
    bool has_quorum() const;

    void notify_all();
    void notify(ServerId server);
    void close_silent_channels(sim::MonotonicInstant now);
    void connect(sim::Fiber& fiber, ServerId server);
    void receive(sim::Fiber& fiber, ServerId server, sim::Connection connection);

    const Member& member_;
    std::optional<PacketType> state_;  // The type of its notifications.
    std::int64_t round_ = 0;
    Vote vote_;
    Notifications of_round_;  // The last of each server in this round.
    Notifications settled_;   // The last of each server that leads or follows, in any round.
    std::deque<Notification> received_;
    sim::Condition has_received_;

    sim::Listener listener_;
    std::map<ServerId, Channel*> channels_;
    std::set<ServerId> connecting_;
    sim::TaskGroup tasks_;
};

}  // namespace assize::model::zookeeper::zab
