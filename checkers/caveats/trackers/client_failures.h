#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the client errors that can persist after the faults, and the steps that clients take to
/// recover from other errors.
class ClientFailures {
public:
    using Events =
        EventOf<model::ProducerBatchSplit, model::ProducerBatchFailed, model::CallFailed,
                model::ConsumerRebalanceBegan, model::FollowerReadServed, model::MessageSent,
                model::TimestampLookedUp, model::ProducerFailed, model::TransactionStateChanged>;

    /// Requires: `run` outlives this object.
    explicit ClientFailures(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    /// The first split of a batch, by producer and partition.
    std::map<std::pair<std::string, std::string>, sim::EventId> splits;
    /// The producers that had invalid timestamps after healing.
    std::set<std::string> with_invalid_timestamps;
    /// For each producer, the last partition that rejected the producer's sequence numbers during
    /// the final check.
    std::map<std::string, std::string> out_of_order_in;
    /// For each producer, how often it failed during the final check because its transactional id
    /// had expired. Only the failures since the last commit of that id count.
    std::map<std::string, std::int32_t> failures_after_expiry;
    /// The last time at which each member exceeded max.poll.interval.ms.
    std::map<std::string, sim::Instant> missed_poll_interval;
    /// For each consumer, the last error that poll() returned during the final check.
    std::map<std::string, std::string> failed_polls;
    /// The start of each rebalance, by member.
    std::map<std::string, std::vector<sim::EventId>> rebalances;
    /// The requests with which consumers validate their positions (KIP-320), by consumer.
    std::map<std::string, std::vector<sim::EventId>> validations;
    /// The partitions in which a lookup by timestamp found no record after healing.
    std::set<std::string> without_recent_record;
    /// The end offset of the records that a follower served after healing, by partition and broker.
    std::map<std::pair<std::string, std::int32_t>, std::int64_t> served_by_followers;

private:
    void on_transaction(const model::TransactionStateChanged& changed);

    const RunState& run_;
    /// The transactional ids that expired while idle, and whose producers have not failed yet.
    std::set<std::string> expired_ids_;
};

}  // namespace assize::checkers
