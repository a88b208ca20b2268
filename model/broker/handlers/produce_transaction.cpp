#include "model/broker/handlers/produce_transaction.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>

#include "model/replication/transaction_verification.h"
#include "model/wire/error_code.h"
#include "model/wire/record_batch_layout.h"
#include "model/wire/record_batch_view.h"

namespace assize::model::broker {

namespace {

using replication::PartitionAppend;
using replication::TransactionalProducer;
using replication::TransactionSupportedOperation;
using replication::TransactionVerification;
using wire::ErrorCode;

/// Returns the producer of a transactional batch; none if the batch is not transactional.
std::optional<wire::ProducerStamp> transactional_producer(const wire::Bytes& records) {
    if (records.size() < wire::layout::kHeaderSize) return std::nullopt;
    const wire::RecordBatchView batch = wire::unchecked_batch(records.span());
    return batch.is_transactional() ? batch.producer() : std::nullopt;
}

/// Converts an error of the coordinator to that for the producer. All clients retry after
/// NOT_ENOUGH_REPLICAS, without requesting metadata.
ErrorCode error_of_produce(ErrorCode error, TransactionSupportedOperation operation) {
    switch (error) {
        case ErrorCode::kNetworkException:
        case ErrorCode::kCoordinatorLoadInProgress:
        case ErrorCode::kCoordinatorNotAvailable:
        case ErrorCode::kNotCoordinator: return ErrorCode::kNotEnoughReplicas;
        case ErrorCode::kConcurrentTransactions:
            return operation == TransactionSupportedOperation::kAddPartition
                       ? error
                       : ErrorCode::kNotEnoughReplicas;
        default: return error;
    }
}

/// Retries for a while if the previous transaction is still ending: that costs less than a retry by
/// the client.
std::vector<TransactionVerification::Permission> verify_with_retries(
    sim::Fiber& fiber, BrokerServices& broker, const TransactionalProducer& producer,
    const std::vector<TransactionVerification::Write>& writes,
    TransactionSupportedOperation operation) {
    const sim::MonotonicInstant give_up_at =
        fiber.now() + broker.config.add_partitions_to_txn_retry_backoff_max;
    for (;;) {
        auto permissions = broker.verification.verify(fiber, producer, writes, operation);
        const bool is_busy = std::ranges::any_of(permissions, [](const auto& each) {
            return each.error == ErrorCode::kConcurrentTransactions;
        });
        const bool retries = operation == TransactionSupportedOperation::kAddPartition;
        if (!is_busy || !retries || fiber.now() >= give_up_at) return permissions;
        fiber.sleep(broker.config.add_partitions_to_txn_retry_backoff);
    }
}

}  // namespace

void join_transaction(sim::Fiber& fiber, BrokerServices& broker,
                      const wire::ProduceRequest& request, std::int16_t version,
                      std::vector<PartitionAppend>& appends) {
    if (!request.transactional_id) return;
    std::optional<wire::ProducerStamp> producer;
    std::vector<TransactionVerification::Write> writes;
    std::vector<std::size_t> places;  // places[i] is the index of writes[i] in `appends`.
    for (std::size_t i = 0; i < appends.size(); ++i) {
        const auto stamp = transactional_producer(appends[i].records);
        if (!stamp) continue;
        if (producer && (producer->id != stamp->id || producer->epoch != stamp->epoch)) {
            for (auto& each : appends) each.refusal = ErrorCode::kInvalidProducerIdMapping;
            return;
        }
        producer = stamp;
        writes.push_back({.partition = {std::string(appends[i].topic), appends[i].partition},
                          .base_sequence = stamp->base_sequence});
        places.push_back(i);
    }
    if (!producer) return;
    const auto operation = replication::operation_of_produce(version);
    const auto permissions = verify_with_retries(
        fiber, broker, {*request.transactional_id, producer->id, producer->epoch}, writes,
        operation);
    for (std::size_t i = 0; i < writes.size(); ++i) {
        PartitionAppend& append = appends[places[i]];
        append.terms.guard = permissions[i].guard;
        append.refusal = error_of_produce(permissions[i].error, operation);
    }
}

}  // namespace assize::model::broker
