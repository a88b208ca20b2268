#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "model/controller/kraft/transport.h"
#include "model/types.h"
#include "model/wire/messages/begin_quorum_epoch.h"
#include "model/wire/messages/end_quorum_epoch.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/fetch_snapshot.h"
#include "model/wire/messages/vote.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::kraft {

using Query =
    std::variant<wire::VoteRequest, wire::BeginQuorumEpochRequest, wire::EndQuorumEpochRequest,
                 wire::FetchRequest, wire::FetchSnapshotRequest>;
using PeerResponse =
    std::variant<wire::VoteResponse, wire::BeginQuorumEpochResponse, wire::EndQuorumEpochResponse,
                 wire::FetchResponse, wire::FetchSnapshotResponse>;

/// A request to another node, and its result.
struct Exchange {
    BrokerId with;
    Query question;
    sim::Result<PeerResponse, TransportError> response;
};

/// Requests to the other voters: one at a time to each, and a backoff after a failed
/// one.
/// Source: RequestManager.
class Peers {
public:
    Peers(const std::vector<BrokerId>& ids, sim::Duration request_timeout,
          sim::Duration retry_backoff);

    bool is_ready(BrokerId to, sim::MonotonicInstant now) const;
    bool any_busy() const;
    /// Returns when a peer can get its next request; never if one is in flight.
    sim::MonotonicInstant ready_at(BrokerId to) const;
    std::vector<BrokerId> all_ready(sim::MonotonicInstant now) const;

    /// Requires: is_ready().
    void send(BrokerId to, Query question);
    /// Starts the backoff of a peer after an unusable response.
    void back_off(BrokerId from, sim::MonotonicInstant now);
    /// Called when the node changes its role. Drops pending requests and their responses, and ends
    /// all backoffs.
    void reset();

    /// Sends the requests for one peer, without end. `deliver` is called with each result.
    void run(sim::Fiber& fiber, BrokerId to, Transport& transport,
             const std::function<void(Exchange)>& deliver);

private:
    struct Peer {
        bool busy = false;
        std::optional<Query> question = std::nullopt;
        sim::MonotonicInstant pause_until = sim::MonotonicInstant::origin();
        sim::Condition asked = {};
    };

    sim::Duration request_timeout_;
    sim::Duration retry_backoff_;
    std::map<BrokerId, Peer> peers_;
    std::uint64_t resets_ = 0;
};

}  // namespace assize::model::kraft
