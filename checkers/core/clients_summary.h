#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/trace.h"

namespace assize::checkers {

/// Two consecutive steps of one instance of the application. A step is a request that changes some
/// state, or a Fetch response that contains records.
struct StepPair {
    std::string after;  // The API of the first step.
    std::string api;
    std::int64_t times = 0;
};

/// The state, at the end of the session, of a group that real clients used.
struct RealGroup {
    std::string group;
    std::int64_t members = 0;
    std::int64_t max_members = 0;
    std::int64_t rebalances = 0;  // The number of completed rebalances.
    /// The committed offset of each partition, by name, such as "orders-0".
    std::map<std::string, std::int64_t> committed = {};
    std::int64_t lag = 0;  // The total distance from the committed offsets to the high watermarks.
    /// The number of records that the group never read because it started at a later offset. This
    /// happens, for example, with auto.offset.reset=latest.
    std::int64_t before_start = 0;
};

struct TransactionCount {
    std::int64_t transactions = 0;
    std::int64_t records = 0;  // The number of acknowledged records.
};

/// The transactions of one transactional.id.
struct RealTransactions {
    std::string transactional_id;
    std::int64_t timeout_ms = 0;
    /// The counts by outcome. Each transaction counts as exactly one of "committed", "aborted",
    /// "timed_out", "aborted_by_successor" and "open". It may also count as "commit_refused".
    /// Outcomes that did not occur have no entry.
    std::map<std::string, TransactionCount> outcomes = {};
};

/// A pattern of requests that often indicates a bug in the application, but can be intentional.
struct ClientWarning {
    std::string kind;  // "commit_unfetched", "commit_pause" or "commit_beside_transaction".
    std::string group;
    std::int64_t records = 0;  // The number of records that were definitely affected.
    std::string text = {};
    sim::Duration pause = sim::Duration::zero();  // The length of a "commit_pause".
};

/// The activity of the real clients in a session. See docs/reference/files.md#real-clients.
/// A step is a request that changes some state, or a Fetch response that contains records.
struct ClientsSummary {
    sim::Instant began = sim::Instant::origin();
    sim::Instant ended = sim::Instant::origin();
    std::optional<sim::Instant> first_request = std::nullopt;
    std::optional<sim::Instant> last_request = std::nullopt;
    /// The number of requests, by Kafka API name.
    std::map<std::string, std::int64_t> requests = {};
    std::map<std::string, std::int64_t> steps = {};  // The number of steps, by Kafka API name.
    std::vector<StepPair> pairs = {};                // The most frequent pair comes first.
    std::vector<std::string> read = {};  // The partitions that the clients read, sorted.
    std::vector<std::string> written = {};
    std::vector<RealGroup> groups = {};               // Sorted by group name.
    std::vector<RealTransactions> transactions = {};  // Sorted by transactional.id.
    std::vector<ClientWarning> warnings = {};
    /// Maps the name of a client in reports to its client.id. A client has an entry only if the two
    /// differ.
    std::map<std::string, std::string> ids = {};
};

}  // namespace assize::checkers
