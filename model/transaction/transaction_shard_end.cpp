// Ends transactions for TransactionShard.

#include "model/events/transaction.h"
#include "model/planted_bug_list.h"
#include "model/transaction/transaction_shard.h"

namespace assize::model::transaction {

using wire::ErrorCode;

namespace {

/// Backoff before the record of a completed transaction is written again after a failure.
constexpr sim::Duration kCompletionBackoff = sim::Duration::milliseconds(100);

/// Returns true if the response to that request may have been lost: the producer has the epoch
/// before the current one, which may belong to a new producer id.
bool is_repeated(const TransactionMetadata& current, ProducerIdentity producer) {
    const bool is_previous_epoch =
        current.producer_id == producer.id && current.producer_epoch == next(producer.epoch);
    const bool is_previous_id = current.previous_producer_id == producer.id &&
                                producer.epoch == kLastEpoch &&
                                current.producer_epoch == ProducerEpoch(0);
    return is_previous_epoch || is_previous_id;
}

bool is_ended_so(TransactionState state, bool commit) {
    return state == (commit ? TransactionState::kCompleteCommit : TransactionState::kCompleteAbort);
}

}  // namespace

// --- The decision.

// Source: Kafka, TransactionCoordinator.endTransaction, which has this as a table.
TransactionShard::Outcome<TransactionShard::ProducerResponse> TransactionShard::end(
    const Named& request, bool commit, TransactionVersion client, coordinator::Now now) {
    const Transaction* transaction = find(request.transactional_id);
    if (!transaction) return {.response = {.error = ErrorCode::kInvalidProducerIdMapping}};
    if (!has_epoch_per_transaction(client)) return end_by_old_client(request, commit, now);
    if (transaction->pending) return {.response = {.error = ErrorCode::kConcurrentTransactions}};
    const TransactionMetadata& current = transaction->metadata;
    const bool is_unfenced = context_.config.bug == PlantedBug::kEndTxnNotFenced &&
                             current.state == TransactionState::kOngoing;
    const ProducerIdentity producer = is_unfenced ? current.producer() : request.producer;
    const bool is_repetition = is_repeated(current, producer);
    if (current.producer_id != producer.id && !is_repetition) {
        return {.response = {.error = ErrorCode::kInvalidProducerIdMapping}};
    }
    const bool is_over = current.state == TransactionState::kCompleteCommit ||
                         current.state == TransactionState::kCompleteAbort;
    const bool is_current = current.producer_epoch == producer.epoch;
    if (!is_current && !(is_over && is_repetition)) {
        return {.response = {.error = ErrorCode::kProducerFenced}};
    }
    if (is_repetition && is_ended_so(current.state, commit)) {
        return {.response = {.producer = current.producer()}};
    }
    // An abort without a transaction increments the epoch, too.
    const bool may_end = current.state == TransactionState::kOngoing || !commit;
    if (is_repetition || !may_end) return {.response = {.error = ErrorCode::kInvalidTxnState}};
    return prepare(request.transactional_id, commit, client, kEndedByProducerReason, now);
}

TransactionShard::Outcome<TransactionShard::ProducerResponse> TransactionShard::end_by_old_client(
    const Named& request, bool commit, coordinator::Now now) {
    const Transaction& transaction = *find(request.transactional_id);
    const TransactionMetadata& current = transaction.metadata;
    if (current.producer_id != request.producer.id) {
        return {.response = {.error = ErrorCode::kInvalidProducerIdMapping}};
    }
    if (current.producer_epoch != request.producer.epoch) {
        return {.response = {.error = ErrorCode::kProducerFenced}};
    }
    if (transaction.pending) return {.response = {.error = ErrorCode::kConcurrentTransactions}};
    if (is_ended_so(current.state, commit)) return {};
    if (current.state != TransactionState::kOngoing) {
        return {.response = {.error = ErrorCode::kInvalidTxnState}};
    }
    return prepare(request.transactional_id, commit, TransactionVersion::k0, kEndedByProducerReason,
                   now);
}

TransactionShard::Outcome<TransactionShard::ProducerResponse> TransactionShard::prepare(
    const std::string& id, bool commit, TransactionVersion version, std::string_view reason,
    coordinator::Now now) {
    const TransactionMetadata& current = find(id)->metadata;
    Ending ending{.commit = commit, .version = version};
    if (has_epoch_per_transaction(version) && is_exhausted(*current.producer_epoch)) {
        ending.next_producer_id = context_.new_producer_id();
        if (!ending.next_producer_id) {
            return {.response = {.error = ErrorCode::kCoordinatorLoadInProgress}};
        }
    }
    TransactionMetadata to = prepared(ending, current, now.wall_ms);
    const ProducerResponse response{.producer = to.producer_afterwards()};
    return write(id,
                 {.to = std::move(to), .reason = reason, .after = &TransactionShard::on_prepared},
                 response);
}

// Below transaction.version 2 a client does not learn the epoch of its markers. Then the
// coordinator increments the epoch first, so that the producer is fenced even if the write fails.
TransactionShard::Outcome<TransactionShard::ProducerResponse>
TransactionShard::abort_by_coordinator(const std::string& id, std::string_view reason,
                                       coordinator::Now now) {
    const TransactionVersion version = context_.version();
    if (has_epoch_per_transaction(version)) return prepare(id, false, version, reason, now);
    Transaction& transaction = *find(id);
    TransactionMetadata& current = transaction.metadata;
    if (!transaction.has_failed_epoch_fence) current.producer_epoch = next(*current.producer_epoch);
    current.last_producer_epoch.reset();
    return write(
        id,
        {.to = prepared({.commit = false, .version = TransactionVersion::k0}, current, now.wall_ms),
         .reason = reason,
         .after = &TransactionShard::on_fenced},
        ProducerResponse());
}

void TransactionShard::on_prepared(const std::string& id, ErrorCode error, coordinator::Now now) {
    if (error == ErrorCode::kNone) write_markers(id, *find(id), now);
}

void TransactionShard::on_fenced(const std::string& id, ErrorCode error, coordinator::Now now) {
    find(id)->has_failed_epoch_fence = error != ErrorCode::kNone;
    on_prepared(id, error, now);
}

// --- Markers.

void TransactionShard::write_markers(const std::string& id, Transaction& transaction,
                                     coordinator::Now now) {
    transaction.pending = transaction.metadata.state == TransactionState::kPrepareCommit
                              ? TransactionState::kCompleteCommit
                              : TransactionState::kCompleteAbort;
    if (transaction.metadata.partitions.empty()) {
        tasks_.schedule({Task::kComplete, id}, now.monotonic);
    } else {
        context_.send_markers(markers_of(id, transaction.metadata));
    }
}

TransactionShard::Outcome<> TransactionShard::on_markers_written(
    const std::string& id, ProducerIdentity producer, const std::set<TopicPartition>& partitions,
    coordinator::Now now) {
    Transaction* transaction = find(id);
    if (!transaction || !is_prepared(transaction->metadata.state)) return {};
    TransactionMetadata& current = transaction->metadata;
    if (current.producer() != producer || current.partitions.empty()) return {};
    for (const TopicPartition& each : partitions) current.partitions.erase(each);
    return current.partitions.empty() ? complete(id, now) : Outcome<>();
}

TransactionShard::Outcome<> TransactionShard::complete(const std::string& id,
                                                       coordinator::Now now) {
    return write(id,
                 {.to = completed(find(id)->metadata, now.wall_ms),
                  .reason = "all markers are written",
                  .after = &TransactionShard::on_completed},
                 std::monostate());
}

void TransactionShard::on_completed(const std::string& id, ErrorCode error, coordinator::Now now) {
    if (error == ErrorCode::kNone) return;
    write_markers(id, *find(id), now);  // All markers are written.
    tasks_.schedule({Task::kComplete, id}, now.monotonic + kCompletionBackoff);
}

}  // namespace assize::model::transaction
