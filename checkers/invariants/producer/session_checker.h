#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/violation.h"
#include "model/events.h"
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
    struct Batch {
        std::uint64_t number;
        std::optional<std::int64_t> base_sequence;
    };
    /// The batches of a partition that are in flight with the same broker, producer id and epoch
    /// as the latest batch. We keep their numbers, because sends and outcomes do not come in pairs.
    /// A batch that finds no connection is sent again without an outcome, and a batch can expire
    /// without having been sent.
    struct ToLeader {
        std::tuple<std::int32_t, std::int64_t, std::optional<std::int64_t>> broker_id_and_epoch;
        std::vector<Batch> batches;
    };
    using InFlight = std::map<std::string, ToLeader, std::less<>>;  // By partition.

    void on(const model::ProducerIdObtained& payload, const sim::Event& event);
    void begin(const model::ProducerBatchSent& payload, const sim::Event& event);
    void end(std::string_view partition, std::uint64_t batch, const sim::Event& event);

    Violations& violations_;
    std::map<std::pair<std::int64_t, std::int64_t>, Owner> owners_;  // By producer id and epoch.
    std::map<Session, InFlight> under_way_;
};

}  // namespace assize::checkers
