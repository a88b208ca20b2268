#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/replication/fetch_types.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/fetch.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::replication {

/// One partition of a fetch session, with the last request and the last response for it.
struct SessionPartition {
    std::string topic;  // Empty if the session names topics by id.
    Uuid topic_id;      // Zero if it names them by name.
    /// The name that belongs to `topic_id`. Null if this broker does not know it.
    std::shared_ptr<const std::string> known_name = nullptr;
    std::int32_t partition;
    PartitionFetch fetch;
    std::optional<Offset> high_watermark = std::nullopt;  // Of the last response.
    std::optional<Offset> log_start = std::nullopt;       // Of the last response.

    bool is_same_as(const SessionPartition& other) const {
        return partition == other.partition && topic_id == other.topic_id && topic == other.topic;
    }
};

/// The partitions that a fetcher reads in many requests, so that each request lists only changes.
struct FetchSession {
    std::int32_t id;
    std::int32_t next_epoch;  // The epoch that the next request must have.
    bool by_topic_id;
    bool is_follower;
    sim::MonotonicInstant used_at;
    std::vector<SessionPartition> partitions;  // Those that had records last are at the end.

    /// Stores the partitions with their last responses for the next request. Those for which
    /// `goes_last` is true move to the end, so that the others are read first next time.
    void remember(std::vector<SessionPartition> answered, const std::vector<bool>& goes_last);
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
        std::shared_ptr<FetchSession> session;          // Null: a fetch without a session.
        bool is_full;                                   // The response lists every partition.
        std::vector<SessionPartition> partitions = {};  // Copied from the session, if any.
        std::int32_t next_epoch = 0;                    // Of the session, after this request.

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
    std::shared_ptr<FetchSession> create(std::vector<SessionPartition> partitions, bool is_follower,
                                         bool by_topic_id, sim::MonotonicInstant now);
    bool make_room(bool for_follower, sim::MonotonicInstant now);

    std::size_t slots_;
    sim::Random random_;
    std::map<std::int32_t, std::shared_ptr<FetchSession>> sessions_;
};

/// Returns the epoch of a session's next request. After the greatest epoch it is 1.
std::int32_t next_session_epoch(std::int32_t epoch);

}  // namespace assize::model::replication
