#pragma once

#include <memory>
#include <optional>

#include "model/wire/bytes.h"
#include "model/zookeeper/zab/options.h"
#include "model/zookeeper/zab/state_machine.h"
#include "model/zookeeper/zab/types.h"
#include "sim/fiber.h"

namespace assize::model::zookeeper::zab {

struct Member;

/// One server's part in ZAB: it elects a leader, then leads or follows, and elects again when that
/// ends. Transactions are applied to the state machine in the same order on all servers.
///
/// Only run() suspends. On the leader, submit(), ask() and sync() may call the state machine before
/// they return; propose() never does.
/// Source: ZooKeeper 3.8, QuorumPeer. Departs: no observers, no reconfiguration, no read-only mode.
/// A single server runs the same protocol, so its epoch rises with each start.
class Peer {
public:
    /// Requires: `machine` is empty, and outlives the peer.
    Peer(sim::Fiber& fiber, PeerOptions options, StateMachine& machine);
    ~Peer();

    /// Loads the disk, then takes part in the ensemble. Returns only after a disk error or a
    /// corrupt file; the process must then exit.
    void run(sim::Fiber& fiber);

    /// Returns none while the server does not serve.
    std::optional<PeerRole> role() const;
    /// Returns the zxid of the last transaction in the state machine.
    Zxid last_applied() const;

    // --- These reach the leader in the order of the calls. They do nothing without a role.

    /// Passes a request to StateMachine::on_request() of the leader.
    void submit(RequestId request, wire::Bytes bytes);
    /// Passes a question to StateMachine::on_question() of the leader, and the answer to
    /// on_response() here: ZooKeeper's REVALIDATE.
    void ask(RequestId request, wire::Bytes question);
    /// Requests a call of StateMachine::on_synced(): ZooKeeper's SYNC.
    void sync(RequestId request);

    // --- Requires: role() is kLeader.

    /// Returns the zxid that the next proposal gets.
    Zxid next_zxid() const;
    /// Proposes a transaction. It is applied once a quorum has it on disk.
    void propose(wire::Bytes transaction, std::optional<Origin> origin);

private:
    std::unique_ptr<Member> member_;
};

}  // namespace assize::model::zookeeper::zab
