#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/trace.h"

namespace assize::checkers {

/// Two steps of one copy of the application, with no other between them.
struct StepPair {
    std::string after;  // The API of the first.
    std::string api;
    std::int64_t times = 0;
};

/// A group that real clients used, at the end of the session.
struct RealGroup {
    std::string group;
    std::int64_t members = 0;
    std::int64_t members_most = 0;
    std::int64_t rebalances = 0;                         // Completed ones.
    std::map<std::string, std::int64_t> committed = {};  // By partition: "orders-0".
    std::int64_t lag = 0;  // The offsets from these up to the high watermarks.
    /// Records below the offsets at which it began, as with auto.offset.reset=latest.
    std::int64_t before_start = 0;
};

struct TransactionCount {
    std::int64_t transactions = 0;
    std::int64_t records = 0;  // Acknowledged ones.
};

/// The transactions of one transactional.id.
struct RealTransactions {
    std::string transactional_id;
    std::int64_t timeout_ms = 0;
    /// Each counts as one of "committed", "aborted", "timed_out", "aborted_by_successor" and
    /// "open", and may also count as "commit_refused". Outcomes without any are missing.
    std::map<std::string, TransactionCount> outcomes = {};
};

/// A pattern of requests that is often a bug of the application, but can be meant.
struct ClientWarning {
    std::string kind;  // "commit_unfetched" or "commit_beside_transaction".
    std::string group;
    std::int64_t records = 0;  // That were affected for certain.
    std::string text = {};
};

/// The activity of the real clients of a session: docs/reports.md#real-clients.
/// A step is a request that changes something, or a Fetch response with records.
struct ClientsSummary {
    sim::Instant began = sim::Instant::origin();
    sim::Instant ended = sim::Instant::origin();
    std::optional<sim::Instant> first_request = std::nullopt;
    std::optional<sim::Instant> last_request = std::nullopt;
    std::map<std::string, std::int64_t> requests = {};  // By Kafka's name of the API.
    std::map<std::string, std::int64_t> steps = {};     // The same.
    std::vector<StepPair> pairs = {};                   // The most frequent first.
    std::vector<std::string> read = {};                 // Partitions, sorted.
    std::vector<std::string> written = {};
    std::vector<RealGroup> groups = {};               // By name.
    std::vector<RealTransactions> transactions = {};  // The same.
    std::vector<ClientWarning> warnings = {};
    /// The client.id of each client whose name in reports differs from it, by that name.
    std::map<std::string, std::string> ids = {};
};

}  // namespace assize::checkers
