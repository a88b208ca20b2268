#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/client/connections.h"
#include "model/client/coordinator.h"
#include "model/client/producer/accumulator.h"
#include "model/client/producer/completion.h"
#include "model/client/producer/transaction_state.h"
#include "model/config/client_config.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/sync/condition.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::model::client {

/// Sends the requests of a TransactionState, one at a time: to the coordinator of the transactional
/// id or of a group, or to any broker if the producer has no transactions. Emits events about its
/// changes. One fiber runs it until the producer ends.
/// Source: Kafka, Sender.maybeSendAndPollTransactionalRequest. Departs: requests the level of
/// transaction.version only from the coordinator, once each time that it was looked up.
class TransactionSender : sim::NonCopyable {
public:
    /// `wake_senders` is called when batches that had to wait can be sent.
    /// Requires: destroyed by the fiber `owner`.
    TransactionSender(sim::Fiber& owner, const config::ProducerConfig& config,
                      Connections& connections, ProducerTransactionState& state,
                      RecordAccumulator& accumulator, Completion& completion,
                      std::function<void()> wake_senders, sim::Random random)
        : owner_(owner),
          config_(config),
          connections_(connections),
          state_(state),
          accumulator_(accumulator),
          completion_(completion),
          wake_senders_(std::move(wake_senders)),
          random_(random) {}

    void run(sim::Fiber& fiber);
    /// Waits for the result of a call. Fails with kUnknown past the deadline.
    TransactionCallResult await(sim::Fiber& fiber, const TransactionCallPtr& call,
                                sim::Deadline deadline);
    /// Emits the changes since the last call.
    void emit_changes(sim::Fiber& fiber);

private:
    void emit_change(sim::Fiber& fiber, const ProducerChange& change) const;
    void drop_batches(sim::Fiber& fiber);
    void exchange(sim::Fiber& fiber, const TransactionRequest& request);
    void ask_any_broker(sim::Fiber& fiber, const TransactionRequest& request);
    template <class Body>
    void ask(sim::Fiber& fiber, const TransactionRequest& request, const Body& body,
             Coordinator& coordinator);
    wire::ErrorCode learn_version(sim::Fiber& fiber, Coordinator& coordinator);
    Coordinator& coordinator_for(const TransactionRequest& request);

    sim::Fiber& owner_;
    const config::ProducerConfig& config_;
    Connections& connections_;
    ProducerTransactionState& state_;
    RecordAccumulator& accumulator_;
    Completion& completion_;
    std::function<void()> wake_senders_;
    sim::Random random_;
    sim::Condition call_ended_;
    /// The coordinator of the transactional id has an empty name, which no group has.
    std::map<std::string, std::unique_ptr<Coordinator>> coordinators_;
    std::optional<sim::MonotonicInstant> version_of_;  // Look-up time of that coordinator.
};

/// Returns the subject of events about a transaction: see model/events/transaction.h.
sim::Subject transaction_subject(sim::Fiber& fiber, std::string_view transactional_id,
                                 const ProducerIdAndEpoch& identity);

}  // namespace assize::model::client
