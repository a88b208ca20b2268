#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the transaction markers that a leader appends after their transaction is complete. This
/// happens if a WriteTxnMarkers request is delayed, and the coordinator's retry overtakes it.
///
/// Each marker is matched with the newest request that asked for it and has not been served yet. A
/// marker is not late in this sense if the coordinator sent it after completing the transaction, or
/// completed the transaction without a retry. Both are mistakes of the coordinator.
class LateMarkers {
public:
    using Events = EventOf<model::TransactionMarkersSent, model::TransactionStateChanged,
                           model::TxnMarkerAppended>;

    struct Marker {
        std::string transactional_id;
        std::string partition;
        std::int32_t broker;
        std::int64_t producer_epoch;
        bool commit;
        /// The decision to end the transaction, or `sent` if no event shows that decision.
        sim::EventId decided;
        sim::EventId sent;
        // The following events are 0 until they have happened.
        sim::EventId retried{0};
        sim::EventId completed{0};
        sim::EventId appended{0};
    };

    /// Requires: `trace` and `coordinators` outlive this object.
    LateMarkers(const sim::Trace& trace, const TransactionChecker& coordinators)
        : trace_(trace), coordinators_(coordinators) {}

    void on_event(const Events& event);

    const std::vector<Marker>& all() const { return late_; }

private:
    void on(const model::TransactionMarkersSent& payload, sim::EventId event);
    void on(const model::TxnMarkerAppended& payload, const sim::Event& event);

    const sim::Trace& trace_;
    const TransactionChecker& coordinators_;
    std::map<std::int64_t, std::vector<Marker>> unserved_;  // By producer id, oldest first.
    std::map<std::int64_t, sim::EventId> decisions_;        // The latest one, by producer id.
    std::vector<Marker> late_;
};

}  // namespace assize::checkers
