#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

// The consequences of a part of the cluster that is stuck after healing.

/// A group does not become stable, or does not catch up.
void add_stuck_group(Observation& seen, const std::string& group, const Cause& cause);
/// A client makes no progress, and neither does its group.
void add_stuck_client(Observation& seen, const std::string& client, const Cause& cause);
/// The transaction of an id does not end. Pipelines wait for it, if it has their offsets or
/// results.
void add_stuck_transaction(Observation& seen, const std::string& transactional_id,
                           const Cause& cause);
/// A partition commits no more records: the groups, transactions and pipelines that write to it are
/// stuck.
void add_unwritable(Observation& seen, const std::string& partition, const Cause& cause);
/// A partition has no leader, or running replicas stay out of its ISR.
void add_impaired(Observation& seen, const std::string& partition, const Cause& cause);
/// A node does not serve, so its replicas are not in sync.
void add_stuck_node(Observation& seen, const std::string& node, const Cause& cause);

/// Returns the log of the leader of a partition. Null if it has none, or that is unknown.
const ReplicaShadow* log_of_leader(const Observation& seen, std::string_view partition);
/// Returns true if the running replicas outside of the ISR are short of the leader's end, and all
/// have come to `offset`.
bool are_followers_stuck_from(const Observation& seen, std::string_view partition,
                              std::int64_t offset);

/// A consumer at the end of a run.
struct Reader {
    const ConsumerSetup& consumer;
    std::string partition;
    std::int64_t next;  // Its position is this offset, or a later one.
};
std::vector<Reader> readers_at_end(const Observation& seen);

/// Returns the brokers that do not run, if a consumer has not heard from any other since the final
/// check began.
std::vector<std::string> brokers_awaited_by(const Observation& seen, const ConsumerSetup& consumer);

}  // namespace assize::checkers
