#include "model/client/producer/transaction_state.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "model/client/versions.h"
#include "model/planted_bug_list.h"
#include "model/rpc/error.h"
#include "model/wire/topic_entry.h"

namespace assize::model::client {
namespace {

using Kind = TransactionError::Kind;

TransactionError illegal_call() {
    return {wire::ErrorCode::kInvalidTxnState, Kind::kIllegalCall};
}

wire::TxnOffsetCommitRequest offset_commit(const Offsets& offsets, const GroupMetadata& group) {
    wire::TxnOffsetCommitRequest request{.group_id = group.group_id,
                                         .generation_id_or_member_epoch = group.generation,
                                         .member_id = group.member_id,
                                         .group_instance_id = group.instance_id};
    for (const auto& [partition, position] : offsets) {
        const std::int32_t epoch = position.leader_epoch ? position.leader_epoch->value() : -1;
        wire::topic_in(request.topics, partition.topic, &wire::TxnOffsetCommitRequest::Topic::name)
            .partitions.push_back({.partition_index = partition.partition,
                                   .committed_offset = position.offset.value(),
                                   .committed_leader_epoch = epoch,
                                   .committed_metadata = position.metadata});
    }
    return request;
}

/// Adds the ids of the topics. Returns false if one is not known: a producer has the metadata of
/// the topics that it writes to, which are seldom those that it has offsets of.
bool add_topic_ids(wire::TxnOffsetCommitRequest& commit,
                   const ProducerTransactionState::TopicIdOf& topic_id_of) {
    for (auto& topic : commit.topics) {
        const auto id = topic_id_of(topic.name);
        if (!id) return false;
        topic.topic_id = *id;
    }
    return true;
}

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

// Continues a call that has timed out, or starts a new one.
template <class Begin>
ProducerTransactionState::CallResult ProducerTransactionState::begin_or_resume(Phase phase,
                                                                               Begin begin) {
    if (!is_transactional()) return sim::Failure(illegal_call());
    if (pending_ && !pending_->call->returned) {
        if (pending_->phase != phase) return sim::Failure(illegal_call());
        return pending_->call;
    }
    auto call = begin();
    if (call) pending_ = PendingCall{*call, phase};
    return call;
}

// Returns the error of every call in this state, if any.
std::optional<TransactionError> ProducerTransactionState::rejection() const {
    if (has_error()) return error_;
    if (pending_ && !pending_->call->returned) return illegal_call();
    return std::nullopt;
}

ProducerTransactionState::CallResult ProducerTransactionState::initialize() {
    return begin_or_resume(Phase::kInitializing, [&]() -> CallResult {
        if (has_error()) return sim::Failure(*error_);
        if (phase_ != Phase::kUninitialized) return sim::Failure(illegal_call());
        phase_ = Phase::kInitializing;
        const Call call = std::make_shared<TransactionCall>();
        request_identity(call);
        return call;
    });
}

TransactionCallResult ProducerTransactionState::begin() {
    if (!is_transactional()) return sim::Failure(illegal_call());
    if (const auto rejected = rejection()) return sim::Failure(*rejected);
    if (phase_ != Phase::kReady) return sim::Failure(illegal_call());
    phase_ = Phase::kInTransaction;
    return {};
}

ProducerTransactionState::CallResult ProducerTransactionState::begin_commit() {
    return begin_or_resume(Phase::kCommitting, [&]() -> CallResult {
        if (has_error()) return sim::Failure(*error_);
        if (phase_ != Phase::kInTransaction) return sim::Failure(illegal_call());
        phase_ = Phase::kCommitting;
        return end_transaction(End::kCommit);
    });
}

ProducerTransactionState::CallResult ProducerTransactionState::begin_abort() {
    return begin_or_resume(Phase::kAborting, [&]() -> CallResult {
        if (phase_ == Phase::kFatalError) return sim::Failure(*error_);
        if (phase_ != Phase::kInTransaction && phase_ != Phase::kAbortableError) {
            return sim::Failure(illegal_call());
        }
        phase_ = Phase::kAborting;
        error_ = std::nullopt;
        new_partitions_.clear();
        return end_transaction(End::kAbort);
    });
}

ProducerTransactionState::CallResult ProducerTransactionState::send_offsets(
    const Offsets& offsets, const GroupMetadata& group, const TopicIdOf& topic_id_of) {
    if (!is_transactional()) return sim::Failure(illegal_call());
    if (const auto rejected = rejection()) return sim::Failure(*rejected);
    const bool names_no_member = group.generation > 0 && group.member_id.empty();
    if (phase_ != Phase::kInTransaction || names_no_member) return sim::Failure(illegal_call());

    const ProducerIdAndEpoch& identity = *sequences_.identity();
    wire::TxnOffsetCommitRequest commit = offset_commit(offsets, group);
    commit.transactional_id = *options_.transactional_id;
    commit.producer_id = identity.id.value();
    commit.producer_epoch = identity.epoch.value();
    const bool by_id = version_2_ && add_topic_ids(commit, topic_id_of);
    TransactionRequest request{
        .body = commit,
        .version = by_id ? versions::kTxnOffsetCommit : versions::kTxnOffsetCommitByName,
        .priority = Priority::kAdd,
        .call = std::make_shared<TransactionCall>()};
    if (version_2_) {
        started_ = true;
    } else {
        request.body = wire::AddOffsetsToTxnRequest{.transactional_id = commit.transactional_id,
                                                    .producer_id = commit.producer_id,
                                                    .producer_epoch = commit.producer_epoch,
                                                    .group_id = commit.group_id};
        request.version = versions::kAddOffsetsToTxn;
        request.offsets = std::move(commit);
    }
    const Call call = request.call;
    enqueue(std::move(request));
    return call;
}

TransactionCallResult ProducerTransactionState::check_send() const {
    if (const auto rejected = rejection()) return sim::Failure(*rejected);
    if (is_transactional() && phase_ != Phase::kInTransaction) return sim::Failure(illegal_call());
    return {};
}

void ProducerTransactionState::add_partition(const TopicPartition& name,
                                             PartitionSequences& partition) {
    if (!is_transactional() || partition.in_transaction != InTransaction::kNo) return;
    partitions_.push_back(&partition);
    if (version_2_) {
        // The leader of the partition informs the coordinator when it receives the first batch.
        partition.in_transaction = InTransaction::kYes;
        started_ = true;
    } else {
        partition.in_transaction = InTransaction::kNew;
        new_partitions_.push_back(name);
    }
}

void ProducerTransactionState::on_batch_failed(const ProducerBatch& batch, wire::ErrorCode error,
                                               ProducerSequences::Failure failure) {
    on_send_failed(error);
    sequences_.on_failed(batch, error, failure);
}

void ProducerTransactionState::on_send_failed(wire::ErrorCode error) {
    const ErrorEffect effect = effect_of_failed_batch(error);
    if (effect == ErrorEffect::kFatal) {
        fail_producer(error);
    } else if (is_transactional() && options_.bug != PlantedBug::kFailedSendIgnored) {
        if (!version_2_ && !is_ending()) needs_new_epoch_ = true;
        fail_transaction(error);
    }
}

ProducerTransactionState::Call ProducerTransactionState::end_transaction(End end) {
    enqueue_new_partitions();
    const ProducerIdAndEpoch& identity = *sequences_.identity();
    const Call call = std::make_shared<TransactionCall>();
    enqueue({.body = wire::EndTxnRequest{.transactional_id = *options_.transactional_id,
                                         .producer_id = identity.id.value(),
                                         .producer_epoch = identity.epoch.value(),
                                         .committed = end == End::kCommit},
             .version = version_2_ ? versions::kEndTxn : versions::kEndTxnOfVersion1,
             .priority = Priority::kEnd,
             .call = call});
    apply_version();
    return call;
}

// Requests the first producer id, or the next epoch.
void ProducerTransactionState::request_identity(const Call& call) {
    wire::InitProducerIdRequest request{
        .transactional_id = options_.transactional_id,
        .transaction_timeout_ms =
            is_transactional() ? options_.timeout_ms : std::numeric_limits<std::int32_t>::max()};
    if (const auto& identity = sequences_.identity()) {
        request.producer_id = identity->id.value();
        request.producer_epoch = identity->epoch.value();
    }
    enqueue({.body = std::move(request),
             .version = versions::kInitProducerId,
             .priority = Priority::kInitialize,
             .call = call});
}

void ProducerTransactionState::learn_version(std::int64_t features_epoch,
                                             std::int16_t transaction_version) {
    if (features_epoch <= features_epoch_) return;
    features_epoch_ = features_epoch;
    transaction_version_ = transaction_version;
}

// After an upgrade, the next transaction needs a new epoch: otherwise the coordinator could mistake
// partitions of the last transaction for those of the next (KIP-890).
void ProducerTransactionState::apply_version() {
    const bool version_2 = transaction_version_ >= 2;
    if (phase_ != Phase::kInitializing && version_2 && !version_2_) needs_new_epoch_ = true;
    version_2_ = version_2;
}

std::optional<wire::ErrorCode> ProducerTransactionState::take_denial_of_producer_id() {
    if (phase_ != Phase::kAbortableError || sequences_.identity()) return std::nullopt;
    if (!rpc::is_security_error(error_->code)) return std::nullopt;
    phase_ = Phase::kUninitialized;
    return std::exchange(error_, std::nullopt)->code;
}

void ProducerTransactionState::prepare(Batches batches) {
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

std::optional<TransactionRequest> ProducerTransactionState::next_request(Batches batches) {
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

void ProducerTransactionState::on_response(const TransactionRequest& request,
                                           const wire::InitProducerIdResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone)
        return on_error(request, response.error_code);
    is_busy_ = false;
    const bool is_first = !sequences_.identity();
    if (is_first) {
        apply_version();
    } else {
        sequences_.reset();
    }
    set_identity({ProducerId(response.producer_id), ProducerEpoch(response.producer_epoch)},
                 is_first ? "the producer started" : "a transaction had failed");
    phase_ = Phase::kReady;
    request.call->end({});
}

void ProducerTransactionState::on_response(const TransactionRequest& request,
                                           const wire::AddPartitionsToTxnResponse& response) {
    const wire::ErrorCode error = wire::first_error(response);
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

void ProducerTransactionState::on_response(const TransactionRequest& request,
                                           const wire::AddOffsetsToTxnResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone)
        return on_error(request, response.error_code);
    is_busy_ = false;
    started_ = true;
    enqueue({.body = *request.offsets,
             .version = versions::kTxnOffsetCommitOfVersion1,
             .priority = Priority::kAdd,
             .call = request.call});
}

void ProducerTransactionState::on_response(const TransactionRequest& request,
                                           const wire::TxnOffsetCommitResponse& response) {
    const wire::ErrorCode error = wire::first_error(response);
    if (error != wire::ErrorCode::kNone) return on_error(request, error);
    is_busy_ = false;
    request.call->end({});
}

void ProducerTransactionState::on_response(const TransactionRequest& request,
                                           const wire::EndTxnResponse& response) {
    if (response.error_code != wire::ErrorCode::kNone)
        return on_error(request, response.error_code);
    is_busy_ = false;
    if (response.producer_id >= 0) {
        sequences_.reset();
        set_identity({ProducerId(response.producer_id), ProducerEpoch(response.producer_epoch)},
                     "a transaction has ended");
    }
    on_transaction_over(request.call);
}

void ProducerTransactionState::on_no_response(const TransactionRequest& request,
                                              NoResponse reason) {
    is_busy_ = false;
    if (reason == NoResponse::kSent) request.call->maybe_done = true;
    retry(request, wire::ErrorCode::kNetworkException);
}

void ProducerTransactionState::on_no_coordinator(const TransactionRequest& request,
                                                 wire::ErrorCode error) {
    is_busy_ = false;
    apply(effect_of(wire::ApiKey::kFindCoordinator, error), request, error);
}

void ProducerTransactionState::on_error(const TransactionRequest& request, wire::ErrorCode error) {
    is_busy_ = false;
    if (error == wire::ErrorCode::kInvalidProducerEpoch) error = wire::ErrorCode::kProducerFenced;
    if (may_be_done_after(error)) request.call->maybe_done = true;
    apply(effect_of(request.api_key(), error), request, error);
}

void ProducerTransactionState::apply(ErrorEffect effect, const TransactionRequest& request,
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

void ProducerTransactionState::retry(const TransactionRequest& request, wire::ErrorCode error) {
    TransactionRequest again = request;
    again.backoff = options_.retry_backoff;
    const bool is_first_partition = request.as<wire::AddPartitionsToTxnRequest>() && !started_;
    if (error == wire::ErrorCode::kConcurrentTransactions && is_first_partition) {
        again.backoff = std::min(options_.retry_backoff, kFirstPartitionBackoff);
    }
    enqueue(std::move(again));
}

void ProducerTransactionState::enqueue(TransactionRequest request) {
    const auto behind =
        std::ranges::upper_bound(requests_, request.priority, {}, &TransactionRequest::priority);
    requests_.insert(behind, std::move(request));
}

void ProducerTransactionState::enqueue_new_partitions() {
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

void ProducerTransactionState::set_identity(const ProducerIdAndEpoch& identity,
                                            std::string_view reason) {
    changes_.emplace_back(IdentityObtained{identity, reason});
    sequences_.set_identity(identity);
}

// After some errors, the call to end the transaction also waits for a new epoch. Departs: Kafka's
// producer never requests it if the last error occurs after the call.
void ProducerTransactionState::on_transaction_over(const Call& call) {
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
void ProducerTransactionState::fail_transaction(wire::ErrorCode error) {
    if (phase_ == Phase::kAborting || phase_ == Phase::kFatalError) return;
    const bool was_rejected =
        !wire::is_retriable(error) && error != wire::ErrorCode::kInvalidTxnState;
    if (!was_rejected) error = wire::ErrorCode::kTransactionAbortable;
    error_ = TransactionError{error, Kind::kAbortable};
    if (phase_ != Phase::kAbortableError) changes_.emplace_back(*error_);
    phase_ = Phase::kAbortableError;
}

void ProducerTransactionState::fail_producer(wire::ErrorCode error) {
    if (phase_ == Phase::kFatalError) return;
    phase_ = Phase::kFatalError;
    error_ = TransactionError{error, Kind::kFatal};
    changes_.emplace_back(*error_);
    if (pending_) pending_->call->end(sim::Failure(*error_));
}

}  // namespace assize::model::client
