#pragma once

// The content of a real client's requests and responses, independent of their encoding.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/events.h"

namespace assize::checkers::app {

/// One of Kafka's APIs. Reports list APIs in the order of their keys.
struct RequestApi {
    std::int16_t key = -1;
    model::ApiName name = {};

    bool operator<(const RequestApi& other) const { return key < other.key; }
};

struct ClientRequest {
    enum class Wish : bool { kLeave, kJoin };

    RequestApi api = {};
    std::optional<std::string> group = {};
    std::string member = {};        // Empty if the request does not show a membership.
    std::optional<Wish> wish = {};  // Set if the client asks to join or to leave `group`.
    /// The topics that the client asks about, or the topic of the coordinator that it looks for.
    std::vector<std::string> needed_topics = {};
    bool needs_all_topics = false;
    std::string transactional_id = {};  // Empty if the request has no transactional id.
    /// The producer epoch, if the request is an EndTxn that commits.
    std::optional<std::int64_t> commits = {};
};

struct ResponseError {
    model::ErrorName name = {};  // Empty after a success.
    bool is_retriable = false;   // True if Kafka's protocol marks the error as retriable.
};

/// The result of a Produce request for one partition.
struct ProducedBatch {
    std::string partition;
    ResponseError error = {};
    std::int64_t records = 0;  // The number of records that were acknowledged for the first time.
    bool is_idempotent = false;
};

/// The offsets [from, to) that a Fetch response covers in one partition. `from` equals `to` if the
/// response has no batch for the partition.
struct FetchedRange {
    std::string partition;  // For example, "orders-0".
    std::int64_t from;
    std::int64_t to;
    bool reads_committed;
    bool has_failed = false;  // True if the response has a retriable error for the partition.
    /// The offset after the last record for the application, or 0 if the response has none. Aborted
    /// records and markers can follow it.
    std::int64_t after_last_record = 0;
};

}  // namespace assize::checkers::app
