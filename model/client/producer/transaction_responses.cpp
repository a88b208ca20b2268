#include <algorithm>
#include <utility>

#include "model/client/producer/transaction_state.h"
#include "model/client/versions.h"
#include "model/rpc/error.h"
#include "model/wire/topic_entry.h"

namespace assize::model::client {
namespace {

using Kind = TransactionError::Kind;

// If the coordinator rejects the first partition of a transaction, the previous one is about to
// end. Source: Kafka, ADD_PARTITIONS_RETRY_BACKOFF_MS.
constexpr sim::Duration kFirstPartitionBackoff = sim::Duration::milliseconds(20);

wire::AddPartitionsToTxnRequest partitions_request(const std::vector<TopicPartition>& partitions) {
    wire::AddPartitionsToTxnRequest request;
    for (const TopicPartition& partition : partitions) {
        wire::topic_in(request.v3_and_below_topics, partition.topic,
                       &wire::AddPartitionsToTxnRequest::V3AndBelowTopic::name)
            .partitions.push_back(partition.partition);
    }
    return request;
}

}  // namespace

std::optional<wire::ErrorCode> TransactionState::take_denial_of_producer_id() {
    if (phase_ != Phase::kAbortableError || sequences_.identity()) return std::nullopt;
    if (!rpc::is_security_error(error_->code)) return std::nullopt;
    phase_ = Phase::kUninitialized;
    return std::exchange(error_, std::nullopt)->code;
}

void TransactionState::prepare(Batches batches) {
    if (phase_ == Phase::kFatalError) return;
    if (!sequences_.resolve()) {
        if (!version_2_) needs_new_epoch_ = true;
        fail_transaction(wire::ErrorCode::kRequestTimedOut);
    }
    if (is_transactional()) return;
    if (sequences_.begin_requested_epoch()) {
        changes_.emplace_back(
            IdentityObtained{*sequences_.identity(), "records were lost, or refused for good"});
    }
    const bool needs_identity = batches == Batches::kSomeLeft && !sequences_.identity();
    if (needs_identity && phase_ != Phase::kInitializing) {
        phase_ = Phase::kInitializing;
        request_identity(std::make_shared<TransactionCall>());
    }
}

std::optional<TransactionRequest> TransactionState::next_request(Batches batches) {
    enqueue_new_partitions();
    while (!requests_.empty()) {
        const bool is_end = requests_.front().priority == Priority::kEnd;
        if (is_end && batches == Batches::kSomeLeft) return std::nullopt;
        TransactionRequest request = std::move(requests_.front());
        requests_.pop_front();
        if (has_error()) {
            request.call->end(sim::Failure(*error_));
        } else if (is_end && !started_) {
            // The coordinator knows of no transaction.
            on_transaction_over(request.call);
        } else {
            is_busy_ = true;
            return request;
        }
    }
    return std::nullopt;
}

void TransactionState::on_answer(const TransactionRequest& request,
                                 const wire::InitProducerIdResponse& answer) {
    if (answer.error_code != wire::ErrorCode::kNone) return on_error(request, answer.error_code);
    is_busy_ = false;
    const bool is_first = !sequences_.identity();
    if (is_first) {
        apply_version();
    } else {
        sequences_.reset();
    }
    set_identity({ProducerId(answer.producer_id), ProducerEpoch(answer.producer_epoch)},
                 is_first ? "the producer started" : "a transaction had failed");
    phase_ = Phase::kReady;
    request.call->end({});
}

void TransactionState::on_answer(const TransactionRequest& request,
                                 const wire::AddPartitionsToTxnResponse& answer) {
    const wire::ErrorCode error = wire::first_error(answer);
    if (error != wire::ErrorCode::kNone) return on_error(request, error);
    is_busy_ = false;
    for (PartitionSequences* partition : partitions_) {
        if (partition->in_transaction == InTransaction::kPending) {
            partition->in_transaction = InTransaction::kYes;
        }
    }
    started_ = true;
    request.call->end({});
}

void TransactionState::on_answer(const TransactionRequest& request,
                                 const wire::AddOffsetsToTxnResponse& answer) {
    if (answer.error_code != wire::ErrorCode::kNone) return on_error(request, answer.error_code);
    is_busy_ = false;
    started_ = true;
    enqueue({.body = *request.offsets,
             .version = versions::kTxnOffsetCommitOfVersion1,
             .priority = Priority::kAdd,
             .call = request.call});
}

void TransactionState::on_answer(const TransactionRequest& request,
                                 const wire::TxnOffsetCommitResponse& answer) {
    const wire::ErrorCode error = wire::first_error(answer);
    if (error != wire::ErrorCode::kNone) return on_error(request, error);
    is_busy_ = false;
    request.call->end({});
}

void TransactionState::on_answer(const TransactionRequest& request,
                                 const wire::EndTxnResponse& answer) {
    if (answer.error_code != wire::ErrorCode::kNone) return on_error(request, answer.error_code);
    is_busy_ = false;
    if (answer.producer_id >= 0) {
        sequences_.reset();
        set_identity({ProducerId(answer.producer_id), ProducerEpoch(answer.producer_epoch)},
                     "a transaction has ended");
    }
    on_transaction_over(request.call);
}

void TransactionState::on_no_answer(const TransactionRequest& request, NoAnswer reason) {
    is_busy_ = false;
    if (reason == NoAnswer::kSent) request.call->maybe_done = true;
    retry(request, wire::ErrorCode::kNetworkException);
}

void TransactionState::on_no_coordinator(const TransactionRequest& request, wire::ErrorCode error) {
    is_busy_ = false;
    apply(effect_of(wire::ApiKey::kFindCoordinator, error), request, error);
}

void TransactionState::on_error(const TransactionRequest& request, wire::ErrorCode error) {
    is_busy_ = false;
    if (error == wire::ErrorCode::kInvalidProducerEpoch) error = wire::ErrorCode::kProducerFenced;
    if (may_be_done_after(error)) request.call->maybe_done = true;
    apply(effect_of(request.api_key(), error), request, error);
}

void TransactionState::apply(ErrorEffect effect, const TransactionRequest& request,
                             wire::ErrorCode error) {
    if (effect == ErrorEffect::kRetry) return retry(request, error);
    // A failed abort cannot be repaired by another abort.
    const auto* end = request.as<wire::EndTxnRequest>();
    const bool failed_to_abort = end && !end->committed;
    if (effect == ErrorEffect::kFatal || failed_to_abort) {
        request.call->end(sim::Failure(TransactionError{error, Kind::kFatal}));
        fail_producer(error);
        return;
    }
    if (effect == ErrorEffect::kNewEpoch && !version_2_) needs_new_epoch_ = true;
    request.call->end(sim::Failure(TransactionError{error, Kind::kAbortable}));
    fail_transaction(error);
}

void TransactionState::retry(const TransactionRequest& request, wire::ErrorCode error) {
    TransactionRequest again = request;
    again.backoff = options_.retry_backoff;
    const bool is_first_partition = request.as<wire::AddPartitionsToTxnRequest>() && !started_;
    if (error == wire::ErrorCode::kConcurrentTransactions && is_first_partition) {
        again.backoff = std::min(options_.retry_backoff, kFirstPartitionBackoff);
    }
    enqueue(std::move(again));
}

void TransactionState::enqueue(TransactionRequest request) {
    const auto behind =
        std::ranges::upper_bound(requests_, request.priority, {}, &TransactionRequest::priority);
    requests_.insert(behind, std::move(request));
}

void TransactionState::enqueue_new_partitions() {
    if (new_partitions_.empty()) return;
    wire::AddPartitionsToTxnRequest request =
        partitions_request(std::exchange(new_partitions_, {}));
    for (PartitionSequences* partition : partitions_) {
        if (partition->in_transaction == InTransaction::kNew) {
            partition->in_transaction = InTransaction::kPending;
        }
    }
    request.v3_and_below_transactional_id = *options_.transactional_id;
    request.v3_and_below_producer_id = sequences_.identity()->id.value();
    request.v3_and_below_producer_epoch = sequences_.identity()->epoch.value();
    enqueue({.body = std::move(request),
             .version = versions::kAddPartitionsToTxn,
             .priority = Priority::kAdd,
             .call = std::make_shared<TransactionCall>()});
}

void TransactionState::set_identity(const ProducerIdentity& identity, std::string_view reason) {
    changes_.emplace_back(IdentityObtained{identity, reason});
    sequences_.set_identity(identity);
}

// After some errors, the call to end the transaction also waits for a new epoch. Departs: Kafka's
// producer never requests it if the last error occurs after the call.
void TransactionState::on_transaction_over(const Call& call) {
    if (std::exchange(needs_new_epoch_, false)) {
        phase_ = Phase::kInitializing;
        request_identity(call);
    } else {
        phase_ = Phase::kReady;
        call->end({});
    }
    started_ = false;
    new_partitions_.clear();
    for (PartitionSequences* partition : partitions_) {
        partition->in_transaction = InTransaction::kNo;
    }
    partitions_.clear();
}

// Errors are ignored while a transaction is being aborted.
void TransactionState::fail_transaction(wire::ErrorCode error) {
    if (phase_ == Phase::kAborting || phase_ == Phase::kFatalError) return;
    const bool was_refused =
        !wire::is_retriable(error) && error != wire::ErrorCode::kInvalidTxnState;
    if (!was_refused) error = wire::ErrorCode::kTransactionAbortable;
    error_ = TransactionError{error, Kind::kAbortable};
    if (phase_ != Phase::kAbortableError) changes_.emplace_back(*error_);
    phase_ = Phase::kAbortableError;
}

void TransactionState::fail_producer(wire::ErrorCode error) {
    if (phase_ == Phase::kFatalError) return;
    phase_ = Phase::kFatalError;
    error_ = TransactionError{error, Kind::kFatal};
    changes_.emplace_back(*error_);
    if (pending_) pending_->call->end(sim::Failure(*error_));
}

}  // namespace assize::model::client
