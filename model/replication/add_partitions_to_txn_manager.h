#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/sync/condition.h"
#include "sim/sync/future.h"
#include "sim/sync/task_group.h"

namespace assize::model::replication {

/// The producer of a transaction, as given in a request.
struct TransactionalProducer {
    std::string transactional_id;
    ProducerId id;
    ProducerEpoch epoch;
};

/// The step that a leader takes before the first write of a transaction to a partition. It depends
/// on the version of the request: docs/internals/rules.md#transactional-writes
enum class TransactionSupportedOperation : std::uint8_t {
    kDefaultError,           // Verifies. The client does not know TRANSACTION_ABORTABLE.
    kGenericErrorSupported,  // Verifies.
    kAddPartition,           // Adds the partition to the transaction.
};

constexpr TransactionSupportedOperation operation_of_produce(std::int16_t version) {
    if (version > 11) return TransactionSupportedOperation::kAddPartition;
    return version > 10 ? TransactionSupportedOperation::kGenericErrorSupported
                        : TransactionSupportedOperation::kDefaultError;
}
constexpr TransactionSupportedOperation operation_of_txn_offset_commit(std::int16_t version) {
    if (version > 4) return TransactionSupportedOperation::kAddPartition;
    return version > 3 ? TransactionSupportedOperation::kGenericErrorSupported
                       : TransactionSupportedOperation::kDefaultError;
}

/// Asks transaction coordinators whether a transaction includes partitions of this broker, or adds
/// them. Each coordinator gets one request at a time. Transactions that arrive meanwhile are sent
/// in the next request, one entry for each transactional id. Any number of fibers may use it.
/// Source: Kafka, AddPartitionsToTxnManager (KIP-890).
class AddPartitionsToTxnManager {
public:
    /// Errors by partition. Partitions without an error are in the transaction.
    using Errors = std::map<TopicPartition, wire::ErrorCode>;

    struct Options {
        BrokerId broker;
        /// Returns the address of the coordinator of a transactional id, if known.
        std::function<std::optional<sim::Address>(const std::string&)> find_coordinator;
        sim::TaskGroup& tasks;
        config::ClientSecurity security = {};
    };

    /// Requires: the arguments outlive this object, except `tasks`, which is destroyed before it.
    explicit AddPartitionsToTxnManager(Options options) : options_(std::move(options)) {}

    /// Waits for the response of the coordinator. Codes: as AddPartitionsToTxn, but
    /// kInvalidProducerEpoch for a fenced producer, and kInvalidTxnState if the client does not
    /// know kTransactionAbortable; kCoordinatorNotAvailable; kNetworkException if there was no
    /// response, or a later request for the same transaction replaced this one.
    Errors add_or_verify(sim::Fiber& fiber, const TransactionalProducer& producer,
                         const std::vector<TopicPartition>& partitions,
                         TransactionSupportedOperation operation);

private:
    using Transaction = wire::AddPartitionsToTxnRequest::Transaction;
    struct Waiting {
        Transaction transaction;
        sim::Promise<Errors> response = {};
    };
    /// The transactions of the next request. As in Kafka, the first client determines how the
    /// errors of all are translated.
    struct Batch {
        TransactionSupportedOperation operation = TransactionSupportedOperation::kDefaultError;
        std::map<std::string, Waiting> by_id = {};
    };
    struct Coordinator {
        Coordinator(const sim::Address& address, const rpc::ClientOptions& options)
            : client(address, options) {}
        rpc::Client client;
        Batch next = {};
        sim::Condition arrived = {};
    };

    Coordinator& coordinator_at(const sim::Address& address);
    static sim::Future<Errors> enqueue(Batch& batch, Transaction transaction,
                                       TransactionSupportedOperation operation);
    static void run(sim::Fiber& fiber, Coordinator& coordinator);
    static void respond(Batch& asked, const wire::AddPartitionsToTxnResponse& response);

    const Options options_;
    std::map<sim::Address, std::unique_ptr<Coordinator>> coordinators_;
};

}  // namespace assize::model::replication
