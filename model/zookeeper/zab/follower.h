#pragma once

#include "model/zookeeper/zab/link.h"
#include "model/zookeeper/zab/member.h"

namespace assize::model::zookeeper::zab {

/// One period in which a server follows a leader: discovery, synchronization and broadcast.
/// Source: ZooKeeper 3.8, Learner and Follower, with the order of ZOOKEEPER-4785: the history is
/// on disk before currentEpoch, and both before NEWLEADER is acknowledged.
class Follower final : public Participant {
public:
    /// Connects to the leader and follows it. Returns the reason why that ended.
    /// Requires: the history is durable.
    static ZabReason follow(sim::Fiber& fiber, Member& member, ServerId leader);

    ~Follower() override { member_.participant = nullptr; }

    void to_leader(const Packet& packet) override { link_.send(packet); }
    void on_log_synced() override;

private:
    using Step = sim::Result<void, ZabReason>;

    Follower(sim::Fiber& fiber, Member& member, ServerId leader, sim::Connection connection);

    Step discover(sim::Fiber& fiber);
    Step synchronize(sim::Fiber& fiber);
    ZabReason replicate(sim::Fiber& fiber);
    Step append(const Packet& proposal);
    void acknowledge(PacketType type, Zxid zxid);
    sim::Result<Packet, ZabReason> receive(sim::Fiber& fiber);

    Member& member_;
    Database& database_;
    const ServerId leader_;
    bool synchronized_ = false;  // NEWLEADER was acknowledged.
    PeerLink link_;
};

}  // namespace assize::model::zookeeper::zab
