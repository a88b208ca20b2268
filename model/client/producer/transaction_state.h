#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/client/offsets.h"
#include "model/client/producer/sequences.h"
#include "model/client/producer/transaction_errors.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/api_key.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::client {

/// A call of the application that ends when the coordinator has responded.
struct TransactionCall {
    std::optional<TransactionCallResult> result = std::nullopt;
    bool returned = false;    // The application has the result.
    bool maybe_done = false;  // An attempt may have been executed.

    /// Sets the result if there is none yet.
    void end(const TransactionCallResult& with) {
        if (!result) result = with;
    }
};
using TransactionCallPtr = std::shared_ptr<TransactionCall>;

/// A request to a coordinator, for the transaction or for the group whose offsets it commits.
struct TransactionRequest {
    /// Order in which pending requests are sent.
    enum class Priority : std::uint8_t { kInitialize, kAdd, kEnd };

    std::variant<wire::InitProducerIdRequest, wire::AddPartitionsToTxnRequest,
                 wire::AddOffsetsToTxnRequest, wire::TxnOffsetCommitRequest, wire::EndTxnRequest>
        body;
    std::int16_t version;
    Priority priority;
    TransactionCallPtr call;
    /// Offsets that are sent to the group after AddOffsetsToTxn.
    std::optional<wire::TxnOffsetCommitRequest> offsets = std::nullopt;
    /// Backoff before the request is sent. None for the first attempt.
    std::optional<sim::Duration> backoff = std::nullopt;

    wire::ApiKey api_key() const {
        return std::visit([](const auto& request) { return request.kApiKey; }, body);
    }
    /// Returns null if the request has another type.
    template <class Body>
    const Body* as() const {
        return std::get_if<Body>(&body);
    }
};

/// States of an idempotent producer, and of one with transactions: Kafka's
/// TransactionManager.State. Without transactions only kUninitialized, kInitializing, kReady and
/// kFatalError are used.
enum class TransactionPhase : std::uint8_t {
    kUninitialized,
    kInitializing,  // Requests a producer id or a new epoch.
    kReady,
    kInTransaction,
    kCommitting,
    kAborting,
    kAbortableError,
    kFatalError,
};

/// A new producer id or epoch.
struct IdentityObtained {
    ProducerIdAndEpoch identity;
    std::string_view reason;
};
/// A change that is emitted as an event: a new identity, or an error that ends the transaction or
/// the producer.
using ProducerChange = std::variant<IdentityObtained, TransactionError>;

/// The state of an idempotent producer, with or without transactions: its calls, the resulting
/// requests, and the effect of the responses. Only one request is in flight at a time, and no batch
/// is sent meanwhile.
/// Invariant: an illegal call changes nothing.
/// Source: Kafka, TransactionManager; KIP-98, KIP-360, KIP-447, KIP-890;
/// docs/internals/rules.md#producers-with-transactions. Departs: no two-phase commit (KIP-939).
class ProducerTransactionState {
public:
    struct Options {
        std::optional<std::string> transactional_id = std::nullopt;
        std::int32_t timeout_ms = 60'000;
        sim::Duration retry_backoff = sim::Duration::milliseconds(100);
        std::optional<PlantedBug> bug = std::nullopt;
    };
    using Call = TransactionCallPtr;
    using CallResult = sim::Result<Call, TransactionError>;

    explicit ProducerTransactionState(Options options)
        : options_(std::move(options)),
          sequences_(options_.transactional_id ? ProducerSequences::Of::kTransactionalProducer
                                               : ProducerSequences::Of::kIdempotentProducer,
                     options_.bug) {}

    TransactionPhase phase() const { return phase_; }
    bool is_transactional() const { return options_.transactional_id.has_value(); }
    bool is_ending() const {
        return phase_ == TransactionPhase::kCommitting || phase_ == TransactionPhase::kAborting;
    }
    /// Returns true if unsent batches have to fail, since their transaction cannot be
    /// committed.
    bool drops_new_batches() const {
        return phase_ == TransactionPhase::kAbortableError || phase_ == TransactionPhase::kAborting;
    }
    /// Returns the error of kAbortableError and kFatalError.
    const std::optional<TransactionError>& error() const { return error_; }
    /// Returns true if the transaction uses the requests of transaction.version 2 (KIP-890).
    bool uses_version_2() const { return version_2_; }
    ProducerSequences& sequences() { return sequences_; }
    const ProducerSequences& sequences() const { return sequences_; }

    // --- Calls of the application.
    // Each fails with the error of the state, if it has one, and with kIllegalCall if the state
    // does not allow it or if an earlier call has timed out. That call can be repeated, and
    // continues.

    CallResult initialize();
    TransactionCallResult begin();
    CallResult begin_commit();
    CallResult begin_abort();
    /// `topic_id_of`: returns the id of a topic, if the producer's metadata has it.
    using TopicIdOf = std::function<std::optional<Uuid>(std::string_view)>;
    CallResult send_offsets(const Offsets& offsets, const GroupMetadata& group,
                            const TopicIdOf& topic_id_of);
    /// Checks whether a record can be sent now.
    TransactionCallResult check_send() const;
    /// Called when a record was added to a batch. Requires: check_send() succeeds.
    void add_partition(const TopicPartition& name, PartitionSequences& partition);

    // --- Batches.

    /// Returns true if the first batch in the queue of a partition can be sent.
    bool may_send(const PartitionSequences& partition, const ProducerBatch& front) const {
        if (is_busy_ || phase_ == TransactionPhase::kFatalError) return false;
        if (is_transactional() && partition.in_transaction != InTransaction::kYes) return false;
        return sequences_.may_send(partition, front);
    }
    /// Returns true if prepare() or next_request() may have work to do after the result of a
    /// batch.
    bool awaits_batches() const {
        return is_ending() || has_error() || sequences_.needs_attention();
    }
    /// Called when a batch has failed for good, or a record was rejected before it was in a batch.
    void on_batch_failed(const ProducerBatch& batch, wire::ErrorCode error,
                         ProducerSequences::Failure failure);
    void on_send_failed(wire::ErrorCode error);

    // --- Requests.

    /// Returns true if there may be a request to send after a record was added.
    bool has_request() const {
        return !sequences_.identity() || !new_partitions_.empty() || has_error();
    }
    /// Returns the error if the first producer id was denied, and makes the producer uninitialized
    /// again: its batches have to fail, and it may ask anew (KAFKA-14053).
    std::optional<wire::ErrorCode> take_denial_of_producer_id();
    enum class Batches : std::uint8_t { kNoneLeft, kSomeLeft };
    /// Does the work before the next request: resolves sequence numbers, and starts a new epoch. An
    /// idempotent producer requests its first producer id when there are batches.
    void prepare(Batches batches);
    /// Returns the request to send now, if any. A transaction ends when no batches are left. No
    /// batch can be sent until one of the functions below is called with the request.
    std::optional<TransactionRequest> next_request(Batches batches);
    void on_response(const TransactionRequest& request,
                     const wire::InitProducerIdResponse& response);
    void on_response(const TransactionRequest& request,
                     const wire::AddPartitionsToTxnResponse& response);
    void on_response(const TransactionRequest& request,
                     const wire::AddOffsetsToTxnResponse& response);
    void on_response(const TransactionRequest& request,
                     const wire::TxnOffsetCommitResponse& response);
    void on_response(const TransactionRequest& request, const wire::EndTxnResponse& response);
    /// Called when the request could not be sent, or had no response. It is sent again.
    enum class NoResponse : std::uint8_t { kNotSent, kSent };
    void on_no_response(const TransactionRequest& request, NoResponse reason);
    /// Called when the coordinator for the request cannot be found, or the login is refused.
    void on_no_coordinator(const TransactionRequest& request, wire::ErrorCode error);
    /// Sets the level of transaction.version that a broker returned, with the epoch of its
    /// features.
    /// It takes effect with the next transaction.
    void learn_version(std::int64_t features_epoch, std::int16_t transaction_version);

    /// Returns the changes since the last call.
    std::vector<ProducerChange> take_changes() { return std::exchange(changes_, {}); }

private:
    using Phase = TransactionPhase;
    using Priority = TransactionRequest::Priority;
    struct PendingCall {
        Call call;
        Phase phase;  // Phase of the call, which identifies it.
    };

    template <class Begin>
    CallResult begin_or_resume(Phase phase, Begin begin);
    std::optional<TransactionError> rejection() const;
    bool has_error() const {
        return phase_ == Phase::kAbortableError || phase_ == Phase::kFatalError;
    }
    enum class End : std::uint8_t { kAbort, kCommit };
    Call end_transaction(End end);
    void request_identity(const Call& call);
    void apply_version();

    void enqueue(TransactionRequest request);
    void enqueue_new_partitions();
    void retry(const TransactionRequest& request, wire::ErrorCode error);
    void on_error(const TransactionRequest& request, wire::ErrorCode error);
    void apply(ErrorEffect effect, const TransactionRequest& request, wire::ErrorCode error);
    void set_identity(const ProducerIdAndEpoch& identity, std::string_view reason);
    void on_transaction_over(const Call& call);
    void fail_transaction(wire::ErrorCode error);
    void fail_producer(wire::ErrorCode error);

    const Options options_;
    ProducerSequences sequences_;
    Phase phase_ = Phase::kUninitialized;
    std::optional<TransactionError> error_;
    std::optional<PendingCall> pending_;
    std::deque<TransactionRequest> requests_;  // By priority, then in order of arrival.
    bool is_busy_ = false;                     // A request is in flight.

    std::vector<TopicPartition> new_partitions_;   // New partitions of the transaction.
    std::vector<PartitionSequences*> partitions_;  // All partitions of the transaction.
    bool started_ = false;                         // The coordinator may know of the transaction.
    bool needs_new_epoch_ = false;

    std::int64_t features_epoch_ = -1;
    std::int16_t transaction_version_ = 0;  // The last one learned.
    bool version_2_ = false;
    std::vector<ProducerChange> changes_;
};

}  // namespace assize::model::client
