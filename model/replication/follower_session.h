#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/fetch.h"

namespace assize::model::replication {

/// The follower's state of a fetch session: each request lists only the partitions that changed.
/// Topics are identified by id.
/// Source: Kafka, FetchSessionHandler; KIP-227.
class FollowerSession {
public:
    using Key = std::pair<Uuid, std::int32_t>;  // Topic and partition.
    using Asked = wire::FetchRequest::Topic::Partition;
    /// Sorted by key. Unset for a partition that is no longer wanted.
    using Changes = std::vector<std::pair<Key, std::optional<Asked>>>;

    /// Applies the changes. Lists in the request those that have an effect, or all partitions.
    void ask(const Changes& changes, wire::FetchRequest& request);
    /// Updates the session. Returns true if the partitions of the response can be used.
    bool on_response(const wire::FetchResponse& response);
    /// Called if there was no response: the next request begins a new session.
    void on_failure();

    /// Returns true if the session has no partitions.
    bool is_empty() const { return known_.empty(); }
    std::int32_t id() const { return id_; }
    std::int32_t epoch() const { return epoch_; }

private:
    std::int32_t id_ = 0;         // 0: none yet.
    std::int32_t epoch_ = 0;      // Of the next request. 0: begins a session and closes `id_`.
    std::map<Key, Asked> known_;  // The partitions in the session once the last request arrives.
};

}  // namespace assize::model::replication
