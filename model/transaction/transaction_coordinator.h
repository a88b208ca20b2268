#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "model/config/broker_config.h"
#include "model/coordinator/shard.h"
#include "model/metadata/control_plane.h"
#include "model/metadata/image.h"
#include "model/replication/leadership_listener.h"
#include "model/transaction/marker_sender.h"
#include "model/transaction/producer_ids.h"
#include "model/transaction/transaction_shard.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/describe_transactions.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/list_transactions.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/sync/task_group.h"

namespace assize::model::transaction {

/// Coordinates the transactions of the partitions of __transaction_state that this broker leads,
/// and assigns producer ids.
///
/// Each request for a transactional id can fail with kInvalidRequest if the id is empty, with
/// kNotCoordinator, with kCoordinatorLoadInProgress, and with coordinator::error_of_append() if its
/// record cannot be written. Any number of fibers can use it.
/// Source: Kafka, TransactionCoordinator; docs/internals/rules.md#transactions.
class TransactionCoordinator final : public replication::LeadershipListener {
public:
    struct Options {
        const config::BrokerConfig& config;
        metadata::ControlPlane& controllers;  // For metadata, and blocks of producer ids.
        sim::Incarnation incarnation;         // Of the broker.
        /// Returns none while the broker is not registered.
        std::function<std::optional<BrokerEpoch>()> broker_epoch;
        std::function<std::optional<sim::Address>(const metadata::BrokerRegistration&)> address_of;
        sim::TaskGroup& tasks;
    };

    /// Requires: objects in the options outlive this one, except `tasks`, which is destroyed before
    /// it.
    explicit TransactionCoordinator(const Options& options);

    void on_elected(const std::shared_ptr<replication::Partition>& partition,
                    LeaderEpoch epoch) override;
    void on_resigned(const replication::Partition& partition) override;

    /// Starts a producer. Without a transactional id it is only idempotent.
    /// Codes: TransactionShard::init_producer_id(); kInvalidTransactionTimeout; for two-phase
    /// commit (KIP-939) kTransactionalIdAuthorizationFailed and kUnsupportedVersion.
    wire::InitProducerIdResponse init_producer_id(sim::Fiber& fiber,
                                                  const wire::InitProducerIdRequest& request);

    using Named = TransactionShard::Named;
    /// Codes: TransactionShard::add_partitions().
    wire::ErrorCode add_partitions(sim::Fiber& fiber, const Named& transaction,
                                   const std::set<TopicPartition>& partitions,
                                   TransactionVersion client);
    /// Codes: TransactionShard::verify().
    wire::ErrorCode verify(const Named& transaction, const TopicPartition& partition) const;
    /// Codes: TransactionShard::end(). After a success the transaction will be committed or
    /// aborted; its markers are written later.
    wire::EndTxnResponse end(sim::Fiber& fiber, const wire::EndTxnRequest& request,
                             std::int16_t version);

    wire::DescribeTransactionsResponse::TransactionState describe(
        const std::string& transactional_id) const;
    /// Codes: kInvalidRegularExpression.
    wire::ListTransactionsResponse list(sim::Fiber& fiber,
                                        const wire::ListTransactionsRequest& request) const;

    /// Returns the shard of a partition of __transaction_state, or null if it has none.
    const coordinator::Shard<TransactionShard>* shard_at(std::int32_t partition) const {
        const auto found = shards_.find(partition);
        return found == shards_.end() ? nullptr : found->second.shard.get();
    }

private:
    using Shard = coordinator::Shard<TransactionShard>;
    template <class T>
    using Result = Shard::Result<T>;

    TransactionVersion version() const;
    /// Returns null if this broker does not coordinate the id.
    std::shared_ptr<Shard> shard_of(const std::string& transactional_id) const;
    template <class Look>
    auto read(const std::string& transactional_id, Look look) const;
    template <class Decide>
    auto write(sim::Fiber& fiber, const std::string& transactional_id, Decide decide);

    wire::ErrorCode rejection_of(const wire::InitProducerIdRequest& request) const;
    /// Requests producer ids if an operation on the id needs one.
    void refill_producer_ids(sim::Fiber& fiber, const std::string& transactional_id);

    const Options options_;
    ProducerIds producer_ids_;
    MarkerSender markers_;
    /// By partition. Closed shards are kept until the next election.
    std::map<std::int32_t, CoordinatorShard> shards_;
};

}  // namespace assize::model::transaction
