#include "model/replication/add_partitions_to_txn_manager.h"

#include <fmt/format.h>

namespace assize::model::replication {

using wire::ErrorCode;

namespace {

using Errors = AddPartitionsToTxnManager::Errors;

constexpr std::int16_t kAddPartitionsVersion = 5;

Errors errors_for_all(const wire::AddPartitionsToTxnRequest::Transaction& transaction,
                      ErrorCode error) {
    Errors errors;
    for (const auto& topic : transaction.topics) {
        for (const std::int32_t partition : topic.partitions) {
            errors.emplace(TopicPartition{topic.name, partition}, error);
        }
    }
    return errors;
}

/// Translates an error of the coordinator into the one that producers expect.
ErrorCode error_for_producer(ErrorCode error, TransactionSupportedOperation operation) {
    if (error == ErrorCode::kProducerFenced) return ErrorCode::kInvalidProducerEpoch;
    const bool is_unknown = error == ErrorCode::kTransactionAbortable &&
                            operation == TransactionSupportedOperation::kDefaultError;
    return is_unknown ? ErrorCode::kInvalidTxnState : error;
}

wire::AddPartitionsToTxnRequest::Transaction transaction_of(
    const TransactionalProducer& producer, const std::vector<TopicPartition>& partitions,
    TransactionSupportedOperation operation) {
    wire::AddPartitionsToTxnRequest::Transaction transaction;
    transaction.transactional_id = producer.transactional_id;
    transaction.producer_id = producer.id.value();
    transaction.producer_epoch = producer.epoch.value();
    transaction.verify_only = operation != TransactionSupportedOperation::kAddPartition;
    std::map<std::string, std::vector<std::int32_t>> topics;
    for (const TopicPartition& each : partitions) topics[each.topic].push_back(each.partition);
    for (auto& [topic, numbers] : topics) {
        transaction.topics.push_back({.name = topic, .partitions = std::move(numbers)});
    }
    return transaction;
}

}  // namespace

Errors AddPartitionsToTxnManager::add_or_verify(sim::Fiber& fiber,
                                                const TransactionalProducer& producer,
                                                const std::vector<TopicPartition>& partitions,
                                                TransactionSupportedOperation operation) {
    const Transaction transaction = transaction_of(producer, partitions, operation);
    const auto address = options_.find_coordinator(producer.transactional_id);
    if (!address) return errors_for_all(transaction, ErrorCode::kCoordinatorNotAvailable);
    Coordinator& coordinator = coordinator_at(*address);
    const auto response = enqueue(coordinator.next, transaction, operation);
    coordinator.arrived.notify_one();
    const auto errors = response.get(fiber);
    return errors ? **errors : errors_for_all(transaction, ErrorCode::kNetworkException);
}

AddPartitionsToTxnManager::Coordinator& AddPartitionsToTxnManager::coordinator_at(
    const sim::Address& address) {
    auto& coordinator = coordinators_[address];
    if (!coordinator) {
        constexpr sim::Duration kReconnectBackoff = sim::Duration::milliseconds(50);
        const rpc::ClientOptions client{
            .client_id = fmt::format("broker-{}-transactions", options_.broker.value()),
            .reconnect_backoff = kReconnectBackoff,
            .reconnect_backoff_max = kReconnectBackoff,
            .security = options_.security};
        coordinator = std::make_unique<Coordinator>(address, client);
        options_.tasks.spawn([&served = *coordinator](sim::Fiber& fiber) { run(fiber, served); });
    }
    return *coordinator;
}

sim::Future<Errors> AddPartitionsToTxnManager::enqueue(Batch& batch, Transaction transaction,
                                                       TransactionSupportedOperation operation) {
    if (batch.by_id.empty()) batch.operation = operation;
    Waiting incoming{.transaction = std::move(transaction)};
    auto response = incoming.response.future();
    const std::string& id = incoming.transaction.transactional_id;
    const auto known = batch.by_id.find(id);
    if (known != batch.by_id.end()) {
        const std::int16_t epoch = incoming.transaction.producer_epoch;
        Waiting& earlier = known->second;
        if (epoch < earlier.transaction.producer_epoch) {
            incoming.response.set(
                errors_for_all(incoming.transaction, ErrorCode::kInvalidProducerEpoch));
            return response;
        }
        // With the same epoch it is a retry: the earlier request fails with a retriable error.
        const bool is_fenced = earlier.transaction.producer_epoch < epoch;
        earlier.response.set(
            errors_for_all(earlier.transaction, is_fenced ? ErrorCode::kInvalidProducerEpoch
                                                          : ErrorCode::kNetworkException));
        batch.by_id.erase(known);
    }
    batch.by_id.emplace(std::string(id), std::move(incoming));
    return response;
}

void AddPartitionsToTxnManager::run(sim::Fiber& fiber, Coordinator& coordinator) {
    for (;;) {
        while (coordinator.next.by_id.empty()) coordinator.arrived.wait(fiber);
        Batch asked = std::exchange(coordinator.next, {});
        wire::AddPartitionsToTxnRequest request;
        for (const auto& [id, waiting] : asked.by_id) {
            request.transactions.push_back(waiting.transaction);
        }
        const auto response = coordinator.client.call(fiber, request, kAddPartitionsVersion);
        if (response && response->error_code == ErrorCode::kNone) {
            respond(asked, *response);
            continue;
        }
        const ErrorCode error = response ? response->error_code : ErrorCode::kNetworkException;
        for (auto& [id, waiting] : asked.by_id) {
            waiting.response.set(errors_for_all(waiting.transaction, error));
        }
    }
}

void AddPartitionsToTxnManager::respond(Batch& asked,
                                        const wire::AddPartitionsToTxnResponse& response) {
    for (const auto& result : response.results_by_transaction) {
        auto waiting = asked.by_id.extract(result.transactional_id);
        if (waiting.empty()) continue;
        Errors errors;
        for (const auto& topic : result.topic_results) {
            for (const auto& partition : topic.results_by_partition) {
                const ErrorCode error = partition.partition_error_code;
                if (error == ErrorCode::kNone) continue;
                errors.emplace(TopicPartition{topic.name, partition.partition_index},
                               error_for_producer(error, asked.operation));
            }
        }
        waiting.mapped().response.set(std::move(errors));
    }
}

}  // namespace assize::model::replication
