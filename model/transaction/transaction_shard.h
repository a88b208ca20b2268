#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/broker_config.h"
#include "model/coordinator/outcome.h"
#include "model/coordinator/timers.h"
#include "model/transaction/transaction_metadata.h"
#include "model/transaction/transaction_trace.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/describe_transactions.h"
#include "model/wire/messages/list_transactions.h"
#include "sim/time.h"

namespace assize::model::transaction {

/// The transactional ids in one partition of __transaction_state: the state of a
/// coordinator::Shard. No function waits.
///
/// A transition takes effect when its record is committed. Until then it is pending, and requests
/// for the id get kConcurrentTransactions. For a prepared transaction, the transition to its end is
/// pending until all markers are written.
/// Invariant: a transactional id in a prepared state has a pending transition.
/// Source: Kafka, TransactionCoordinator, TransactionStateManager;
/// docs/internals/rules.md#transactions.
class TransactionShard {
public:
    template <class Response = std::monostate>
    using Outcome = coordinator::Outcome<Response>;

    /// The parts of a broker that a coordinator uses.
    struct Context {
        const config::BrokerConfig& config;
        /// Returns the finalized level of transaction.version.
        std::function<TransactionVersion()> version;
        /// Returns none if no producer id is available. The client then has to repeat the request.
        std::function<std::optional<ProducerId>()> new_producer_id;
        /// Sends markers to the leaders of their partitions, until on_markers_written() was called
        /// for each. Requires: the decision is committed.
        std::function<void(TransactionMarkers)> send_markers;
        TransactionTrace trace = {};
    };

    explicit TransactionShard(Context context) : context_(std::move(context)) {}

    // --- Requests of producers: transaction_shard.cpp.

    /// The producer id and epoch to continue with, or an error.
    struct ProducerResponse {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        std::optional<ProducerIdentity> producer = std::nullopt;
    };
    struct InitProducerId {
        const std::string& transactional_id;
        std::int32_t timeout_ms;
        std::optional<ProducerIdentity> expected = std::nullopt;
    };
    /// Codes: kConcurrentTransactions, also while an open transaction is aborted;
    /// kProducerFenced; kCoordinatorLoadInProgress without a producer id.
    Outcome<ProducerResponse> init_producer_id(const InitProducerId& request, coordinator::Now now);
    /// Returns true if init_producer_id() or end() would need a new producer id.
    bool needs_producer_id(const std::string& transactional_id) const;

    /// The transaction that a request refers to.
    struct Named {
        const std::string& transactional_id;
        ProducerIdentity producer;
    };
    /// Codes: kInvalidProducerIdMapping, kProducerFenced, kConcurrentTransactions.
    Outcome<wire::ErrorCode> add_partitions(const Named& transaction,
                                            const std::set<TopicPartition>& partitions,
                                            TransactionVersion client, coordinator::Now now);
    /// Checks whether a partition is in a transaction.
    /// Codes: as add_partitions(); kTransactionAbortable if it is not.
    wire::ErrorCode verify(const Named& transaction, const TopicPartition& partition) const;

    // --- The end of transactions: transaction_shard_end.cpp.

    /// Codes: as add_partitions(); kInvalidTxnState. `client`: k2 for EndTxn from version 5 on,
    /// which returns the producer for the next transaction.
    Outcome<ProducerResponse> end(const Named& transaction, bool commit, TransactionVersion client,
                                  coordinator::Now now);
    /// Called when the markers in these partitions are written, or are not needed because the
    /// partitions were deleted.
    Outcome<> on_markers_written(const std::string& transactional_id, ProducerIdentity producer,
                                 const std::set<TopicPartition>& partitions, coordinator::Now now);

    // --- Views.

    /// Codes: kTransactionalIdNotFound.
    wire::DescribeTransactionsResponse::TransactionState describe(
        const std::string& transactional_id) const;
    /// Requires: the pattern is a valid expression.
    std::vector<wire::ListTransactionsResponse::TransactionState> list(
        const wire::ListTransactionsRequest& request, std::int64_t now_ms) const;

    // --- The state of a shard: transaction_shard_expiry.cpp.

    void replay(const coordinator::CoordinatorRecord& record, Offset at, Offset committed);
    void on_loaded(Offset end, coordinator::Now now);
    void on_unloaded() const;
    sim::MonotonicInstant next_deadline() const;
    Outcome<> expire_next(coordinator::Now now);

private:
    struct Transaction {
        TransactionMetadata metadata;
        std::optional<TransactionState> pending = std::nullopt;
        /// The epoch was incremented to fence the producer, but the record could not be written.
        bool has_failed_epoch_fence = false;
        bool is_new = false;  // It has no record in the log.
    };
    using Transactions = std::map<std::string, Transaction>;

    enum class Task : std::uint8_t { kAbort, kComplete };
    using TaskOfId = std::pair<Task, std::string>;

    /// Called when the record of a transition is committed or could not be written.
    using AfterTransition = void (TransactionShard::*)(const std::string& transactional_id,
                                                       wire::ErrorCode error, coordinator::Now now);
    struct Transition {
        TransactionMetadata to;
        std::string_view reason;
        AfterTransition after = nullptr;
    };

    /// Returns true if a planted bug sends the markers before the decision is replicated.
    bool sends_markers_early() const;
    /// Writes the next metadata of an id.
    template <class Response>
    Outcome<Response> write(const std::string& id, Transition transition, Response response);
    void on_written(const std::string& id, const Transition& transition, wire::ErrorCode error,
                    coordinator::Now now);

    Transaction* find(const std::string& id);
    const Transaction* find(const std::string& id) const;

    Outcome<ProducerResponse> start_producer(const std::string& id, const Transaction& transaction,
                                             const ProducerStart& start, coordinator::Now now);

    // The end of a transaction.
    Outcome<ProducerResponse> end_by_old_client(const Named& request, bool commit,
                                                coordinator::Now now);
    Outcome<ProducerResponse> prepare(const std::string& id, bool commit,
                                      TransactionVersion version, std::string_view reason,
                                      coordinator::Now now);
    Outcome<ProducerResponse> abort_by_coordinator(const std::string& id, std::string_view reason,
                                                   coordinator::Now now);
    void on_prepared(const std::string& id, wire::ErrorCode error, coordinator::Now now);
    void on_fenced(const std::string& id, wire::ErrorCode error, coordinator::Now now);
    void write_markers(const std::string& id, Transaction& transaction, coordinator::Now now);
    Outcome<> complete(const std::string& id, coordinator::Now now);
    void on_completed(const std::string& id, wire::ErrorCode error, coordinator::Now now);

    // Upkeep.
    TransactionTrace::Epochs epochs() const;
    void find_timed_out(coordinator::Now now);
    Outcome<> remove_expired(coordinator::Now now);
    Outcome<> carry_out(const TaskOfId& task, coordinator::Now now);

    const Context context_;
    Transactions transactions_;  // By transactional id.
    coordinator::Timers<TaskOfId> tasks_;
    sim::MonotonicInstant next_timeout_check_ = sim::MonotonicInstant::never();
    sim::MonotonicInstant next_expiration_check_ = sim::MonotonicInstant::never();
};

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
        if (sends_markers_early() && is_prepared(next->to.state))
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
