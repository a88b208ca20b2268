#pragma once

#include <cstdint>
#include <vector>

#include "model/zookeeper/path.h"
#include "model/zookeeper/protocol.h"

namespace assize::model::zookeeper {

/// The watches of a session that have not fired, as its client knows them.
/// Source: ZooKeeper 3.8, ZKWatchManager.
class ClientWatches {
public:
    /// Adds the watch that a request has set, if any.
    void on_reply(const Request& request, const Reply& reply);
    /// Removes the watches that an event fires. Returns false if there are none.
    bool take(const WatchEvent& event);
    /// Returns the setWatches requests for a new connection, each with about 128 KiB at most.
    std::vector<Request> requests_to_restore(std::int64_t last_zxid) const;

private:
    PathSet data_;
    PathSet exist_;  // On missing znodes.
    PathSet children_;
};

}  // namespace assize::model::zookeeper
