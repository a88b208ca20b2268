#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "checkers/caveats/refused_producers.h"
#include "checkers/caveats/stuck_partitions.h"
#include "checkers/contract/contract.h"
#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// The reasons why producers and their transactions may stay stuck after all faults have ended.
/// Each function returns none if Kafka has to go on.
/// Source: docs/kafka/rules.md#promises-after-faults.
class StuckProducers {
public:
    using Events = EventOfAll<RefusedProducers::Events,
                              EventOf<model::ProducerBatchFailed, model::ProducersExpired>>;

    /// Requires: all outlive this.
    StuckProducers(const Contract& contract, const sim::Trace& trace,
                   const StuckPartitions& partitions)
        : contract_(contract), trace_(trace), partitions_(partitions) {}

    void on_event(const Events& event);

    /// Returns why a transaction that writes to the topic may never end: an allowed loss there or
    /// at the coordinators, or too few running replicas to write a decision or a marker.
    std::optional<std::string> excuse_for_open_transaction(std::string_view topic) const;
    /// Returns why a coordinator may abort a transaction so much later than at its timeout.
    std::optional<std::string> excuse_for_late_timeout(sim::Duration late_by) const;
    /// Returns why a transactional producer never got an id, if Kafka has to refuse it.
    std::optional<std::string> excuse_for_refused_producer(const std::string& producer) const;
    /// Returns why the producer of a pipeline's worker may commit no more transactions.
    std::optional<std::string> excuse_for_worker(const std::string& producer) const;

private:
    std::optional<std::string> excuse_by_timestamps(const std::string& producer) const;
    std::optional<std::string> excuse_by_expired_sequences(const std::string& producer) const;

    const Contract& contract_;
    const sim::Trace& trace_;
    const StuckPartitions& partitions_;
    RefusedProducers refused_{trace_};
    std::set<std::string, std::less<>> has_invalid_timestamps_;  // Producers, after healing.
    std::set<std::string, std::less<>> has_expired_producers_;   // Partitions.
    /// By producer, the last partition that refused its sequence numbers during the final check.
    std::map<std::string, std::string> out_of_order_in_;
};

}  // namespace assize::checkers
