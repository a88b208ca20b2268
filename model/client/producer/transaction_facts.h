#pragma once

#include <string_view>

#include "model/client/producer/transaction_state.h"
#include "sim/fiber.h"
#include "sim/trace.h"

namespace assize::model::client {

/// Returns the subject of facts about a transaction: see model/facts/transaction.h.
sim::Subject transaction_subject(sim::Fiber& fiber, std::string_view transactional_id,
                                 const ProducerIdentity& identity);

/// Emits the fact producer_id_obtained or producer_failed.
void emit_change(sim::Fiber& fiber, std::string_view transactional_id,
                 const ProducerChange& change);

}  // namespace assize::model::client
