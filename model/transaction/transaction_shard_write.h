#pragma once

#include <memory>
#include <string>
#include <utility>

#include "model/transaction/transaction_shard.h"

namespace assize::model::transaction {

// Writing of transitions, shared by several files of TransactionShard.

inline TransactionMarkers markers_of(const std::string& id, const TransactionMetadata& metadata) {
    return {.transactional_id = id,
            .producer = metadata.producer(),
            .commit = metadata.state == TransactionState::kPrepareCommit,
            .version = metadata.client_version,
            .partitions = metadata.partitions};
}

template <class Response>
TransactionShard::Outcome<Response> TransactionShard::write(const std::string& id,
                                                            Transition transition,
                                                            Response response) {
    Transaction& transaction = *find(id);
    transaction.pending = transition.to.state;
    const auto from = transaction.is_new ? std::nullopt : std::optional(transaction.metadata.state);
    const auto next = std::make_shared<const Transition>(std::move(transition));
    Outcome<Response> outcome{.records = {record_of(id, next->to, context_.version())},
                              .response = std::move(response),
                              .replay = coordinator::Replay::kNo};
    outcome.on_appended = [this, id, from, next](const auto&, Offset at, coordinator::Now) {
        context_.trace.state_changed({id, from, next->to, next->reason, at});
        const bool is_early = context_.config.bug == PlantedBug::kMarkersBeforeDecision;
        if (is_early && is_prepared(next->to.state))
            context_.send_markers(markers_of(id, next->to));
    };
    outcome.then = [this, id, next](coordinator::WriteResult result, coordinator::Now now) {
        on_written(id, *next, result.error, now);
        return Outcome<>();
    };
    outcome.timeout = sim::Duration::milliseconds(next->to.timeout_ms);
    return outcome;
}

}  // namespace assize::model::transaction
