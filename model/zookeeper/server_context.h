#pragma once

#include <cstdint>
#include <string>

#include "model/zookeeper/archive.h"
#include "model/zookeeper/data_tree.h"
#include "model/zookeeper/event_emitter.h"
#include "model/zookeeper/zab/options.h"
#include "model/zookeeper/zab/peer.h"

namespace assize::model::zookeeper {

/// The parts of a server that its connections and its proposer use.
struct ServerContext {
    const zab::PeerOptions& options;
    const sim::Fiber& fiber;  // For the clocks of its host.
    const DataTree& tree;
    zab::Peer& peer;
    EventEmitter events;

    std::int32_t id() const { return options.id.value(); }
    std::int64_t wall_time_ms() const {
        return fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
    }
};

/// A request that a server passes to the leader.
struct Submission {
    std::int64_t session = 0;
    std::string write = {};       // The client's frame; empty to open the session.
    std::int32_t timeout_ms = 0;  // Only for a new session.
};

void transfer(auto& archive, MaybeConst<Submission> auto& submission) {
    archive(submission.session, submission.write, submission.timeout_ms);
}

}  // namespace assize::model::zookeeper
