#include "model/replication/transaction_verification.h"

#include <string>
#include <string_view>

#include "model/delay.h"
#include "model/events/transaction.h"
#include "model/log/producer_rules.h"
#include "model/replication/topic_log_config.h"
#include "sim/simulation.h"

namespace assize::model::replication {

using wire::ErrorCode;

std::vector<TransactionVerification::Permission> TransactionVerification::verify(
    sim::Fiber& fiber, const TransactionalProducer& producer, const std::vector<Write>& writes,
    TransactionSupportedOperation operation) {
    std::vector<Permission> permissions(writes.size());
    const bool adds = operation == TransactionSupportedOperation::kAddPartition;
    if (!adds && !verifies_transactions(config_)) return permissions;

    std::vector<TopicPartition> to_ask;
    for (std::size_t i = 0; i < writes.size(); ++i) {
        permissions[i] = start(fiber, producer, writes[i], operation);
        if (permissions[i].guard) to_ask.push_back(writes[i].partition);
    }
    if (to_ask.empty()) return permissions;

    const auto errors = coordinators_.add_or_verify(fiber, producer, to_ask, operation);
    for (std::size_t i = 0; i < writes.size(); ++i) {
        if (!permissions[i].guard) continue;
        const auto error = errors.find(writes[i].partition);
        if (error != errors.end()) permissions[i].error = error->second;
        emit_verified(producer, writes[i].partition, permissions[i].error);
    }
    delay_at(fiber, DelayPoint::kVerificationCallback);
    return permissions;
}

TransactionVerification::Permission TransactionVerification::start(
    sim::Fiber& fiber, const TransactionalProducer& producer, const Write& write,
    TransactionSupportedOperation operation) const {
    const auto partition = replicas_.find(write.partition);
    if (!partition) return {.error = partition.error()};
    const bool adds = operation == TransactionSupportedOperation::kAddPartition;
    const auto guard =
        (*partition)
            ->start_verification(fiber, {.producer_id = producer.id,
                                         .producer_epoch = producer.epoch,
                                         .base_sequence = write.base_sequence,
                                         .first_sequence = adds ? log::FirstSequence::kZero
                                                                : log::FirstSequence::kAny});
    if (!guard) return {.error = guard.error()};
    return {.guard = *guard};
}

void TransactionVerification::emit_verified(const TransactionalProducer& producer,
                                            const TopicPartition& partition,
                                            ErrorCode error) const {
    const std::string name = to_string(partition);
    const std::int64_t epoch = producer.epoch.value();
    const sim::NameId id =
        incarnation_.process().simulation().trace().intern(producer.transactional_id);
    incarnation_.emit(TransactionVerified{.transactional_id = producer.transactional_id,
                                          .producer_id = producer.id.value(),
                                          .producer_epoch = epoch,
                                          .partition = name,
                                          .error = error == ErrorCode::kNone ? std::string_view()
                                                                             : to_string(error)},
                      {.changed = sim::Changed::kNo,
                       .subjects = {sim::Subject{"transaction", id, epoch, epoch + 1}}});
}

}  // namespace assize::model::replication
