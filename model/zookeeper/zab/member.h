#pragma once

#include <cstddef>
#include <optional>

#include "model/events/zab.h"
#include "model/zookeeper/zab/database.h"
#include "model/zookeeper/zab/packet.h"

namespace assize::model::zookeeper::zab {

/// The part of a leader or a follower that other fibers call.
class Participant {
public:
    virtual ~Participant() = default;
    /// Passes a kRequest, kRevalidate or kSync of this server to the leader.
    virtual void to_leader(const Packet& packet) = 0;
    /// Called when Database::last_synced() has advanced.
    virtual void on_log_synced() = 0;
};

class Leader;

/// The state of a server that lasts through elections.
struct Member {
    Member(sim::Fiber& fiber, PeerOptions settings, StateMachine& state_machine);

    std::size_t quorum() const { return options.servers.size() / 2 + 1; }
    sim::HostId host_of(ServerId server) const;
    /// Returns none if no other server of the ensemble runs on that host.
    std::optional<ServerId> server_at(sim::HostId host) const;
    sim::Duration init_timeout() const { return options.tick_time * options.init_limit; }
    sim::Duration sync_timeout() const { return options.tick_time * options.sync_limit; }

    /// Enters a phase after the election, under `leader`. Starts to serve in kBroadcast.
    void enter(ZabPhase phase, ServerId leader);
    /// Stops serving, and enters the election.
    void start_looking(ZabReason reason);
    /// Passes the leader's kRevalidate or kSync to the state machine.
    void on_response(const Packet& response);

    const PeerOptions options;
    StateMachine& machine;
    const Tracer tracer;
    DataDirectory directory;
    Database database;

    std::optional<PeerRole> role;        // Set while the server serves.
    Participant* participant = nullptr;  // Set while it leads or follows.
    Leader* leading = nullptr;           // Set while it leads.
};

}  // namespace assize::model::zookeeper::zab
