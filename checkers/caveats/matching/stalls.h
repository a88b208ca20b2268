#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

// A part of the cluster may still be stuck after the faults have ended. Each of the following
// functions records `cause` as the explanation for the resulting violations.

/// Records `cause` as the reason why a group does not become stable or does not catch up.
void add_stuck_group(Observation& seen, const std::string& group, const Cause& cause);
/// Explains why a group does not read those partitions without an owner for which `has_cause` is
/// true. Its second argument is the group's last read span of the partition, or null.
void add_unowned(Observation& seen, const ConsumerSetup& member, const Cause& cause,
                 const std::function<bool(const std::string&, const state::ReadSpan*)>& has_cause);
/// Explains why a client and its group make no progress.
void add_stuck_client(Observation& seen, const std::string& client, const Cause& cause);
/// Explains why the sends or initTransactions() of a producer keep timing out, and why its pipeline
/// makes no progress. A send that outlasts its timeouts is not explained.
void add_stuck_producer(Observation& seen, const ProducerSetup& producer, const Cause& cause);
/// Explains why the transaction of a transactional id does not end. A pipeline is stuck too if the
/// transaction contains the pipeline's offsets or results.
void add_stuck_transaction(Observation& seen, const std::string& transactional_id,
                           const Cause& cause);
/// Explains why a partition commits no more records. The groups, transactions and pipelines that
/// write to the partition are stuck too.
void add_unwritable(Observation& seen, const std::string& partition, const Cause& cause);
/// Explains why a partition has no leader, or why running replicas stay out of its ISR.
void add_impaired(Observation& seen, const std::string& partition, const Cause& cause);
/// Explains why a broker becomes neither the leader nor a follower of a partition.
void add_rejected_replica(Observation& seen, const std::string& partition, std::int32_t broker,
                          const Cause& cause);
/// Explains why a node does not serve requests, and why its replicas are not in sync.
void add_stuck_node(Observation& seen, const std::string& node, const Cause& cause);

/// Returns true if the running replicas outside the ISR have all reached `offset`, but have not
/// reached the leader's log end.
bool are_followers_stuck_from(const Observation& seen, std::string_view partition,
                              std::int64_t offset);

/// A consumer at the end of a run.
struct Reader {
    const ConsumerSetup& consumer;
    std::string partition;
    std::int64_t next;  // The consumer's position is this offset or a later offset.
};
std::vector<Reader> readers_at_end(const Observation& seen);

/// Returns the brokers that the consumer may be waiting for, which are the brokers that are down.
/// Returns an empty list if any broker has responded to the consumer since the final check started.
std::vector<std::string> brokers_awaited_by(const Observation& seen, const ConsumerSetup& consumer);
/// Returns the brokers that are down and have refused the producer since healing ended. Returns an
/// empty list if the producer's host has received metadata in that time.
std::vector<std::string> brokers_awaited_by(const Observation& seen, const ProducerSetup& producer);
/// Returns true if the producer has metadata.recovery.strategy=none.
bool never_rebootstraps(const RunConfig& setup, const ProducerSetup& producer);

}  // namespace assize::checkers
