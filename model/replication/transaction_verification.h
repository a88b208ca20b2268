#pragma once

#include <optional>
#include <vector>

#include "model/config/broker_config.h"
#include "model/log/log_types.h"
#include "model/replication/add_partitions_to_txn_manager.h"
#include "model/replication/replica_manager.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/process.h"

namespace assize::model::replication {

/// Verifies that transactions include the partitions of this broker to which they write.
/// Source: Kafka, ReplicaManager.maybeSendPartitionsToTransactionCoordinator (KIP-890);
/// docs/internals/rules.md#transactional-writes
class TransactionVerification {
public:
    /// Requires: the arguments outlive this object.
    TransactionVerification(const sim::Incarnation& incarnation, const config::BrokerConfig& config,
                            const ReplicaManager& replicas, AddPartitionsToTxnManager& coordinators)
        : incarnation_(incarnation),
          config_(config),
          replicas_(replicas),
          coordinators_(coordinators) {}

    /// A write of the producer to a partition that this broker leads.
    struct Write {
        TopicPartition partition;
        std::optional<Sequence> base_sequence;  // Unset for the offsets of a group.
    };
    /// The permission to append, or the error.
    struct Permission {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        std::optional<log::VerificationGuard> guard = std::nullopt;
    };

    /// Asks the coordinator about all partitions in which the transaction is not open yet. The
    /// permissions are in the order of `writes`. Codes: kNotLeaderOrFollower; as
    /// AddPartitionsToTxnManager::add_or_verify().
    std::vector<Permission> verify(sim::Fiber& fiber, const TransactionalProducer& producer,
                                   const std::vector<Write>& writes,
                                   TransactionSupportedOperation operation);

private:
    Permission start(sim::Fiber& fiber, const TransactionalProducer& producer, const Write& write,
                     TransactionSupportedOperation operation) const;
    void emit_verified(const TransactionalProducer& producer, const TopicPartition& partition,
                       wire::ErrorCode error) const;

    const sim::Incarnation incarnation_;
    const config::BrokerConfig& config_;
    const ReplicaManager& replicas_;
    AddPartitionsToTxnManager& coordinators_;
};

}  // namespace assize::model::replication
