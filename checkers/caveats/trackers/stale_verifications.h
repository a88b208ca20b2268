#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/life.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the writes that a replaced transaction coordinator verifies from the state of a
/// transaction that has ended. A wrong response of a current coordinator is not tracked, and
/// neither is a partition that the replaced coordinator cannot have had in that producer epoch.
class StaleVerifications {
public:
    using Events =
        EventOf<model::TransactionCoordinatorLoaded, model::TransactionCoordinatorUnloaded,
                model::TransactionStateChanged, model::TransactionVerified, model::MessageSent,
                model::MessageReceived, model::TxnMarkerAppended>;

    struct Verification {
        std::string transactional_id;
        std::int64_t producer_id;
        std::string partition;
        sim::EventId event;
        /// The producer's next marker in the partition.
        std::optional<sim::EventId> marker = std::nullopt;
    };

    /// Requires: `trace` and `coordinators` outlive this object.
    StaleVerifications(const sim::Trace& trace, const TransactionChecker& coordinators)
        : trace_(trace), coordinators_(coordinators) {}

    void on_event(const Events& event);

    const std::vector<Verification>& all() const { return stale_; }

private:
    using Epochs = std::map<std::string, std::int32_t>;  // By partition of __transaction_state.
    struct Addition {
        std::int32_t coordinator_epoch;
        sim::EventId event;
    };

    void on(const model::TransactionStateChanged& payload, sim::EventId event);
    void on(const model::TransactionVerified& payload, Life leader, sim::EventId event);
    void on(const model::TxnMarkerAppended& payload, const sim::Event& event);

    const sim::Trace& trace_;
    const TransactionChecker& coordinators_;
    Epochs latest_;
    std::map<Life, Epochs> loaded_;
    /// The outdated epochs of the sender of each AddPartitionsToTxn response that is under way.
    std::map<sim::MessageId, Epochs> under_way_;
    std::map<Life, Epochs> last_response_;  // The same for the last response to each broker.
    /// The first addition to a transaction, by producer id, producer epoch and partition.
    std::map<std::tuple<std::int64_t, std::int64_t, std::string>, Addition> additions_;
    std::map<std::int64_t, sim::EventId> decided_;  // The last decision, by producer id.
    std::vector<Verification> stale_;
};

}  // namespace assize::checkers
