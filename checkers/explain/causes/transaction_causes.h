#pragma once

#include <span>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/explain/causes/cause.h"
#include "checkers/state/ledger.h"
#include "model/events.h"

namespace assize::checkers {

/// Collects the late EndTxn requests that ended the wrong transaction. Such a request is sent in
/// one producer epoch, but ends a transaction of a later epoch (KAFKA-17754).
class TransactionCauses {
public:
    /// Requires: the ledger outlives this object.
    explicit TransactionCauses(const state::Ledger& ledger) : ledger_(ledger) {}

    void on_event(const EventOf<model::TransactionStateChanged>& event);

    std::span<const CausalEvent> all() const { return causes_; }

private:
    const state::Ledger& ledger_;
    std::vector<CausalEvent> causes_;
};

}  // namespace assize::checkers
