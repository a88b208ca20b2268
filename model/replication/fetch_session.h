#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/replication/fetch_set.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/fetch.h"
#include "sim/cached_map.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::replication {

/// The partitions that a fetcher reads in many requests, so that each request lists only changes.
struct FetchSession {
    std::int32_t id;
    std::int32_t next_epoch;  // The epoch that the next request must have.
    bool by_topic_id;
    bool is_follower;
    sim::MonotonicInstant used_at;
    std::shared_ptr<FetchSet> partitions;
};

/// The fetch sessions of a broker.
/// Source: Kafka, FetchSession.scala; KIP-227. Departs: if several sessions could be evicted, the
/// one idle for the longest time is, whatever its size; a follower that fetches with another leader
/// epoch gets the high watermark again, since in Kafka it may never get the one that it ignored.
class FetchSessionCache {
public:
    FetchSessionCache(std::size_t slots, sim::Random random)
        : slots_(slots), random_(std::move(random)) {}

    /// The partitions that a request reads, with the state of its session.
    struct Context {
        std::shared_ptr<FetchSession> session;  // Null: a fetch without a session.
        bool is_full;                           // The response lists every partition.
        std::shared_ptr<FetchSet> partitions;   // Those of the session, if any.
        std::int32_t next_epoch = 0;            // Of the session, after this request.

        /// Returns true if no later request of the session has arrived.
        bool is_latest() const { return session && session->next_epoch == next_epoch; }
    };
    /// Finds or creates the session of a request, and updates it. Fails: kFetchSessionIdNotFound,
    /// kInvalidFetchSessionEpoch, kFetchSessionTopicIdError.
    sim::Result<Context, wire::ErrorCode> begin(const wire::FetchRequest& request,
                                                std::int16_t version, sim::MonotonicInstant now);

    void close(std::int32_t id) { sessions_.erase(id); }
    std::size_t size() const { return sessions_.size(); }

private:
    std::shared_ptr<FetchSession> create(std::shared_ptr<FetchSet> partitions, bool is_follower,
                                         bool by_topic_id, sim::MonotonicInstant now);
    bool make_room(bool for_follower, sim::MonotonicInstant now);

    std::size_t slots_;
    sim::Random random_;
    std::map<std::int32_t, std::shared_ptr<FetchSession>> sessions_;
};

/// Returns the epoch of a session's next request. After the greatest epoch it is 1.
std::int32_t next_session_epoch(std::int32_t epoch);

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
    std::int32_t id_ = 0;     // 0: none yet.
    std::int32_t epoch_ = 0;  // Of the next request. 0: begins a session and closes `id_`.
    sim::CachedMap<Key, Asked>
        known_;  // The partitions in the session once the last request arrives.
};

}  // namespace assize::model::replication
