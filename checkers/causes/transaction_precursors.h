#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checkers/causes/precursor.h"
#include "checkers/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the EndTxn requests that end a transaction of a later producer epoch (KAFKA-17754).
class TransactionPrecursors {
public:
    using Events = EventOf<model::ProducerIdObtained, model::MessageSent, model::MessageReceived,
                           model::TransactionStateChanged>;

    void on_event(const Events& event);

    std::span<const Precursor> all() const { return precursors_; }

private:
    using Identity = std::pair<std::int64_t, std::int64_t>;  // Producer id and epoch.
    struct Request {
        std::string transactional_id;
        Identity producer;
        sim::EventId sent{0};
    };
    struct Transaction {
        Identity newest_end;  // The highest of all requests that have arrived.
        Request last_end;     // The last one that has arrived.
    };

    void on_request(const Events& event);
    void on(const model::TransactionStateChanged& fact, sim::EventId event);

    std::map<sim::ProcessId, Request> next_;  // The request that a producer would send now.
    std::map<sim::MessageId, Request> under_way_;
    std::map<std::string, Transaction> transactions_;  // By transactional id.
    std::vector<Precursor> precursors_;
};

}  // namespace assize::checkers
