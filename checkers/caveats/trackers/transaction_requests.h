#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the requests from transactional producers that took effect at a coordinator. With
/// transaction.version below 2, such a request may be a delayed request from an earlier transaction
/// (KIP-890).
class TransactionRequests {
public:
    using Events = EventOf<model::TransactionStateChanged, model::OffsetPending>;

    /// A decision to commit or abort that an EndTxn request caused.
    struct Decision {
        std::string transactional_id;
        sim::EventId ongoing_since;
        sim::EventId event;
        bool commit;
    };
    struct PendingOffset {
        std::string group;
        std::string partition;
        std::int64_t offset;
        std::int64_t producer_id;
        sim::EventId event;
    };

    void on_event(const Events& event) {
        if (const auto* pending = event.as<model::OffsetPending>()) {
            offsets.push_back({std::string(pending->group), std::string(pending->partition),
                               pending->offset, pending->producer_id, event.id});
            return;
        }
        const auto& changed = *event.as<model::TransactionStateChanged>();
        const std::string id(changed.transactional_id);
        sim::EventId& since = ongoing_since_.try_emplace(id, event.id).first->second;
        if (changed.to == "Ongoing" && changed.from != "Ongoing") since = event.id;
        if (changed.reason == model::kEndedByProducerReason)
            decisions.push_back({id, since, event.id, changed.to == "PrepareCommit"});
    }

    std::vector<Decision> decisions;
    std::vector<PendingOffset> offsets;

private:
    std::map<std::string, sim::EventId> ongoing_since_;  // By transactional id.
};

}  // namespace assize::checkers
