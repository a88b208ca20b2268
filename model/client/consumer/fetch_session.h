#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "model/types.h"
#include "model/wire/messages/fetch.h"

namespace assize::model::client {

/// The client side of an incremental fetch session with one broker: after a full request, only
/// changed partitions are listed.
/// Source: KIP-227; Kafka, FetchSessionHandler.
class FetchSessionHandler {
public:
    /// The fetch of one partition.
    struct Wanted {
        Uuid topic_id;
        Offset fetch_offset;
        std::optional<LeaderEpoch> leader_epoch;
        std::int32_t bytes_max;
        std::uint64_t version;  // Of the PartitionState. It is not sent.
    };

    /// Sets the fetch of a partition in the next requests. Unset: they leave it out.
    void want(const TopicPartition& partition, const std::optional<Wanted>& wanted);
    const std::map<TopicPartition, Wanted>& wanted() const { return wanted_; }

    /// Sets the session of a request, and lists the partitions that changed since the last one.
    void begin(wire::FetchRequest& request);
    /// Updates the session. Returns true if the partitions of the response can be used.
    bool on_response(const wire::FetchResponse& response);
    /// Called when there was no response: the next request starts a new session.
    void begin_anew();

private:
    static void add(wire::FetchRequest& request, const TopicPartition& partition,
                    const Wanted& wanted);
    static void forget(wire::FetchRequest& request, const TopicPartition& partition,
                       const Uuid& topic_id);

    std::int32_t id_ = 0;
    std::int32_t epoch_ = 0;  // Of the next request. 0 requests a new session.
    std::map<TopicPartition, Wanted> wanted_;
    /// The fetch in the last request, of the partitions for which want() was called since.
    std::map<TopicPartition, std::optional<Wanted>> sent_;
};

}  // namespace assize::model::client
