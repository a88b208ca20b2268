#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/invariants/violation.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks that each combination of a producer id and an epoch belongs to one producer. Also checks
/// that an idempotent producer has at most five batches per partition in flight to a leader. The
/// limit exists because a log remembers only a producer's last five batches.
class SessionChecker {
public:
    using Events = EventOf<model::ProducerBatchSent, model::ProducerBatchAcknowledged,
                           model::ProducerBatchRetried, model::ProducerBatchFailed,
                           model::ProducerBatchSplit, model::ProducerIdObtained>;

    explicit SessionChecker(Violations& violations) : violations_(violations) {}

    void on_event(const Events& event);

private:
    using Session = std::pair<sim::ProcessId, std::uint32_t>;  // Process and incarnation.
    struct Owner {
        Session session;
        sim::EventId event;
    };
    /// The broker that received the producer's latest batch for a partition, and the number of that
    /// partition's batches in flight to this broker.
    struct ToLeader {
        std::int32_t broker;
        std::int32_t batches = 0;
    };
    using InFlight = std::map<std::string, ToLeader, std::less<>>;  // By partition.

    void on(const model::ProducerIdObtained& fact, const sim::Event& event);
    void begin(const model::ProducerBatchSent& fact, const sim::Event& event);
    void end(std::string_view partition, const sim::Event& event);

    Violations& violations_;
    std::map<std::pair<std::int64_t, std::int64_t>, Owner> owners_;  // By producer id and epoch.
    std::map<Session, InFlight> under_way_;
};

}  // namespace assize::checkers
