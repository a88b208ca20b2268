#pragma once

#include <cstdint>
#include <optional>

#include "model/wire/bytes.h"
#include "model/zookeeper/zab/types.h"

namespace assize::model::zookeeper::zab {

enum class PeerRole : std::uint8_t { kFollower, kLeader };

/// The state that a Peer replicates, and the receiver of its notifications.
///
/// No method can suspend. Each may call the Peer. All bytes come unchanged from the state machine
/// of some server: packets and files have checksums.
/// Departs: only committed transactions are applied. ZooKeeper applies its whole log when it
/// starts, and loads it again after TRUNC; clients cannot see the difference.
class StateMachine {
public:
    virtual ~StateMachine() = default;

    /// Applies the next committed transaction. Also called while the server does not serve.
    /// `request` is set if this server submitted the request, and has been serving since.
    virtual void apply(const Transaction& transaction, std::optional<RequestId> request) = 0;
    /// Returns the state after the last applied transaction.
    virtual wire::Bytes snapshot() const = 0;
    /// Replaces the whole state with a result of snapshot(), whose last transaction is `zxid`.
    /// Called only while the server does not serve. Returns false if the bytes are invalid.
    virtual bool restore(Zxid zxid, const wire::Bytes& snapshot) = 0;

    /// Called when the server may serve clients. A leader has applied its whole history by then.
    virtual void on_serving(PeerRole role) = 0;
    /// Called when it must stop serving. Open requests, questions and syncs get no answer; open
    /// proposals may still be applied later. Not called when the process ends.
    virtual void on_stopped_serving() = 0;

    // --- Called only on a serving leader.

    /// Handles a request of Peer::submit(), normally by Peer::propose() with the same origin.
    virtual void on_request(Origin origin, const wire::Bytes& request) = 0;
    /// Returns the answer to a question of Peer::ask().
    virtual wire::Bytes on_question(ServerId from, const wire::Bytes& question) = 0;
    /// Called with the result of a follower's ping_reply(), unless that is empty.
    virtual void on_ping_reply(ServerId from, const wire::Bytes& reply) = 0;

    // --- Called on a serving follower; the last two also on the leader, for its own calls.

    /// Returns the payload of the reply to a ping of the leader, which pings twice a tick.
    virtual wire::Bytes ping_reply() = 0;
    virtual void on_response(RequestId request, const wire::Bytes& response) = 0;
    /// Called when this server has applied all that the leader had proposed when it received the
    /// request of Peer::sync().
    virtual void on_synced(RequestId request) = 0;
};

}  // namespace assize::model::zookeeper::zab
