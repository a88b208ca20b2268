#include "model/transaction/transaction_shard.h"

#include <re2/re2.h>

#include <algorithm>

#include "model/planted_bug_list.h"
#include "model/wire/topic_entry.h"

namespace assize::model::transaction {

using wire::ErrorCode;

namespace {

/// Returns true if a producer with this id can continue with the transactional id. Its epoch is
/// checked later.
bool may_go_on(const TransactionMetadata& metadata, ProducerIdentity producer) {
    if (!metadata.producer_epoch || producer.id == metadata.producer_id) return true;
    // The response with the new producer id may have been lost.
    return producer.id == metadata.previous_producer_id && is_exhausted(producer.epoch);
}

}  // namespace

TransactionShard::Transaction* TransactionShard::find(const std::string& id) {
    return sim::lookup(transactions_, id);
}

const TransactionShard::Transaction* TransactionShard::find(const std::string& id) const {
    return sim::lookup(transactions_, id);
}

void TransactionShard::on_written(const std::string& id, const Transition& transition,
                                  ErrorCode error, coordinator::Now now) {
    Transaction& transaction = *find(id);
    transaction.pending.reset();
    if (error == ErrorCode::kNone) {
        transaction.metadata = transition.to;
        transaction.is_new = false;
    }
    if (transition.after) (this->*transition.after)(id, error, now);
}

// --- InitProducerId.

bool TransactionShard::needs_producer_id(const std::string& id) const {
    const Transaction* transaction = find(id);
    const auto epoch = transaction ? transaction->metadata.producer_epoch : std::nullopt;
    return !transaction || (epoch && is_exhausted(*epoch));
}

TransactionShard::Outcome<TransactionShard::ProducerResponse> TransactionShard::init_producer_id(
    const InitProducerId& request, coordinator::Now now) {
    const std::string& id = request.transactional_id;
    if (!find(id)) {
        const auto producer_id = context_.new_producer_id();
        if (!producer_id) return {.response = {.error = ErrorCode::kCoordinatorLoadInProgress}};
        const TransactionMetadata metadata{.producer_id = *producer_id,
                                           .timeout_ms = request.timeout_ms,
                                           .updated_at_ms = now.wall_ms};
        transactions_.insert({id, Transaction{.metadata = metadata, .is_new = true}});
    }
    const Transaction& transaction = *find(id);
    if (transaction.pending) return {.response = {.error = ErrorCode::kConcurrentTransactions}};
    if (request.expected && !may_go_on(transaction.metadata, *request.expected)) {
        return {.response = {.error = ErrorCode::kProducerFenced}};
    }
    if (transaction.metadata.state == TransactionState::kOngoing) {
        auto aborted = abort_by_coordinator(id, kProducerRestartedReason, now);
        const bool is_begun = aborted.response.error == ErrorCode::kNone;
        if (is_begun) aborted.response = {.error = ErrorCode::kConcurrentTransactions};
        return aborted;
    }
    ProducerStart start{.timeout_ms = request.timeout_ms,
                        .first_epoch = ProducerEpoch(context_.config.first_producer_epoch)};
    if (request.expected) start.expected = request.expected->epoch;
    return start_producer(id, transaction, start, now);
}

TransactionShard::Outcome<TransactionShard::ProducerResponse> TransactionShard::start_producer(
    const std::string& id, const Transaction& transaction, const ProducerStart& start,
    coordinator::Now now) {
    const TransactionMetadata& current = transaction.metadata;
    const auto write_start = [&](TransactionMetadata next) {
        const ProducerResponse response{.producer = next.producer()};
        return write(id, {.to = std::move(next), .reason = kProducerStartedReason}, response);
    };
    const bool is_used_up = current.producer_epoch && is_exhausted(*current.producer_epoch) &&
                            (!start.expected || start.expected == current.producer_epoch);
    if (is_used_up) {
        const auto producer_id = context_.new_producer_id();
        if (!producer_id) return {.response = {.error = ErrorCode::kCoordinatorLoadInProgress}};
        return write_start(started_with(*producer_id, current, start, now.wall_ms));
    }
    auto next = started(current, start, now.wall_ms);
    if (!next) return {.response = {.error = next.error()}};
    return write_start(std::move(*next));
}

// --- AddPartitionsToTxn.

// Checks for a pending transition first: it may assign a new producer id, which the client already
// has.
TransactionShard::Outcome<ErrorCode> TransactionShard::add_partitions(
    const Named& request, const std::set<TopicPartition>& partitions, TransactionVersion client,
    coordinator::Now now) {
    const Transaction* transaction = find(request.transactional_id);
    if (!transaction) return {.response = ErrorCode::kInvalidProducerIdMapping};
    if (transaction->pending) return {.response = ErrorCode::kConcurrentTransactions};
    const TransactionMetadata& current = transaction->metadata;
    if (current.producer_id != request.producer.id) {
        return {.response = ErrorCode::kInvalidProducerIdMapping};
    }
    if (current.producer_epoch != request.producer.epoch) {
        return {.response = ErrorCode::kProducerFenced};
    }
    const bool is_known = current.state == TransactionState::kOngoing &&
                          std::ranges::includes(current.partitions, partitions);
    if (is_known) return {};
    return write(request.transactional_id,
                 {.to = with_partitions(partitions, current, client, now.wall_ms),
                  .reason = "partitions were added"},
                 ErrorCode::kNone);
}

ErrorCode TransactionShard::verify(const Named& request, const TopicPartition& partition) const {
    const Transaction* transaction = find(request.transactional_id);
    if (!transaction || transaction->metadata.producer_id != request.producer.id) {
        return ErrorCode::kInvalidProducerIdMapping;
    }
    const TransactionMetadata& current = transaction->metadata;
    if (current.producer_epoch != request.producer.epoch) return ErrorCode::kProducerFenced;
    if (is_prepared(current.state)) return ErrorCode::kConcurrentTransactions;
    return current.partitions.contains(partition) ? ErrorCode::kNone
                                                  : ErrorCode::kTransactionAbortable;
}

// --- Describes and lists transactions for TransactionShard.

wire::DescribeTransactionsResponse::TransactionState TransactionShard::describe(
    const std::string& id) const {
    wire::DescribeTransactionsResponse::TransactionState described{.transactional_id = id};
    const Transaction* transaction = find(id);
    if (!transaction) {
        described.error_code = ErrorCode::kTransactionalIdNotFound;
        return described;
    }
    const TransactionMetadata& current = transaction->metadata;
    described.transaction_state = to_string(current.state);
    described.transaction_timeout_ms = current.timeout_ms;
    described.transaction_start_time_ms = current.started_at_ms.value_or(-1);
    described.producer_id = current.producer_id.value();
    described.producer_epoch = current.producer_epoch.value_or(ProducerEpoch(-1)).value();
    for (const TopicPartition& each : current.partitions) {
        wire::topic_in(described.topics, each.topic,
                       &wire::DescribeTransactionsResponse::TransactionState::Topic::topic)
            .partitions.push_back(each.partition);
    }
    return described;
}

std::vector<wire::ListTransactionsResponse::TransactionState> TransactionShard::list(
    const wire::ListTransactionsRequest& request, std::int64_t now_ms) const {
    const RE2 pattern(request.transactional_id_pattern.value_or(""), RE2::Quiet);
    const bool has_pattern = !request.transactional_id_pattern.value_or("").empty();
    const auto passes = [](const auto& filter, const auto& value) {
        return filter.empty() || sim::contains(filter, value);
    };
    std::vector<wire::ListTransactionsResponse::TransactionState> listed;
    for (const auto& [id, transaction] : transactions_) {
        const TransactionMetadata& current = transaction.metadata;
        const std::string state(to_string(current.state));
        // Without a transaction the start is -1, which makes its duration the longest.
        const std::int64_t duration = now_ms - current.started_at_ms.value_or(-1);
        const bool is_long = request.duration_filter < 0 || duration > request.duration_filter;
        if (!is_long || !passes(request.state_filters, state) ||
            !passes(request.producer_id_filters, current.producer_id.value()) ||
            (has_pattern && !RE2::FullMatch(id, pattern))) {
            continue;
        }
        listed.push_back({.transactional_id = id,
                          .producer_id = current.producer_id.value(),
                          .transaction_state = state});
    }
    return listed;
}

bool TransactionShard::sends_markers_early() const {
    return context_.config.bug == PlantedBug::kMarkersBeforeDecision;
}

}  // namespace assize::model::transaction
