#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include "model/zookeeper/zab/link.h"
#include "model/zookeeper/zab/member.h"

namespace assize::model::zookeeper::zab {

/// One period in which a server leads: it gets a new epoch accepted by a quorum, brings the quorum
/// up to its own history, then broadcasts transactions until it has no quorum.
///
/// Source: ZooKeeper 3.8, Leader and LearnerHandler. Departs: DIFF uses only the transactions in
/// memory, not the log. A leader that finds a more recent follower in discovery stops at once;
/// ZooKeeper drops that follower, and waits for others until initLimit.
class Leader final : public Participant {
public:
    explicit Leader(Member& member);
    ~Leader() override;

    /// Returns the reason why the leadership ended. Requires: the history is durable.
    ZabReason lead(sim::Fiber& fiber);

    /// Requires: the server serves.
    void propose(const Transaction& transaction, std::optional<Origin> origin);
    void to_leader(const Packet& packet) override { on_request(member_.options.id, packet); }
    void on_log_synced() override { on_ack(member_.options.id, database_.last_synced()); }

private:
    /// The connection of a follower.
    struct Learner {
        PeerLink link;
        bool forwarding = false;  // It has been sent the history, and gets all later proposals.
        bool up_to_date = false;  // It has been sent UPTODATE.
        /// A proposal that it must acknowledge within syncLimit, and the start of that time.
        Zxid awaited{0};
        sim::MonotonicInstant awaited_since = sim::MonotonicInstant::origin();
    };
    struct PendingSync {
        Zxid after;
        ServerId server;
        std::int64_t request;
    };

    // --- The leader's own fiber.
    sim::Result<void, ZabReason> establish(sim::Fiber& fiber);
    /// Pings the followers, and disconnects those that acknowledge too slowly.
    void ping(sim::MonotonicInstant now);

    // --- The fiber of each follower.
    void serve(sim::Fiber& fiber, ServerId server, sim::Connection connection);
    /// Returns the follower's ACKEPOCH once discovery has ended. Returns none if it failed.
    std::optional<Packet> discover(sim::Fiber& fiber, ServerId server, PeerLink& link);
    void send_history(ServerId server, PeerLink& link, const Packet& ack_epoch);
    std::optional<Packet> expect(sim::Fiber& fiber, PeerLink& link, PacketType type);
    template <class Predicate>
    bool wait_until(sim::Fiber& fiber, Predicate holds) {
        return changed_.wait_until(fiber, fiber.after(member_.init_timeout()), holds);
    }

    // --- Broadcast.
    void on_request(ServerId from, const Packet& packet);
    void on_ack(ServerId from, Zxid zxid);
    void commit(Zxid committed);
    void emit_committed(Zxid zxid) const;
    void respond_to_syncs();
    void respond(ServerId server, const Packet& packet);
    void forward(const Packet& packet);

    Member& member_;
    Database& database_;
    ZabPhase phase_ = ZabPhase::kDiscovery;
    std::optional<Epoch> epoch_;
    bool is_stale_ = false;  // A follower has a more recent history.
    sim::Condition changed_;

    // Each of these three includes the leader, and keeps followers that have disconnected.
    std::map<ServerId, Epoch> accepted_epochs_;  // From FOLLOWERINFO.
    std::set<ServerId> accepted_new_epoch_;
    std::map<ServerId, Zxid> acknowledged_;  // From the ACK of NEWLEADER on.

    std::map<ServerId, Learner*> learners_;
    std::deque<PendingSync> pending_syncs_;
};

}  // namespace assize::model::zookeeper::zab
