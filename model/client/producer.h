#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "model/client/connections.h"
#include "model/client/metadata.h"
#include "model/client/offsets.h"
#include "model/client/producer/accumulator.h"
#include "model/client/producer/batch.h"
#include "model/client/producer/completion.h"
#include "model/client/producer/node_sender.h"
#include "model/client/producer/partitioner.h"
#include "model/client/producer/record.h"
#include "model/client/producer/transaction_errors.h"
#include "model/client/producer/transaction_sender.h"
#include "model/client/producer/transaction_state.h"
#include "model/config/client_config.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

/// Writes records: collects them in one batch per partition, sends these to the leaders, and
/// retries until they are acknowledged or delivery.timeout.ms has passed.
///
/// It uses its own fibers, which end with it. Any fiber of its process can use it.
/// Requires: destroyed by the fiber that created it.
/// Source: Kafka, KafkaProducer. Departs: versions are not negotiated; an idempotent producer
/// requests its producer id when it has the first batch.
class Producer : sim::NonCopyable {
public:
    /// `bootstrap`: addresses of some brokers; not empty.
    Producer(sim::Fiber& owner, std::vector<sim::Address> bootstrap, config::ProducerConfig config);

    const config::ProducerConfig& config() const { return config_; }

    /// Accepts a record. Waits at most max.block.ms for the topic's metadata and for memory.
    /// The result is passed to `callback`, if any, and to the returned handle.
    /// Fails: MESSAGE_TOO_LARGE above max.request.size or buffer.memory; REQUEST_TIMED_OUT;
    /// UNKNOWN_TOPIC_OR_PARTITION; INVALID_TOPIC_EXCEPTION; TOPIC_AUTHORIZATION_FAILED or
    /// SASL_AUTHENTICATION_FAILED while it waits for metadata; INVALID_TXN_STATE if the producer
    /// has a transactional id and no transaction is open; the error that ended the transaction, or
    /// the producer. The record is not written then, and the callback is not called.
    sim::Result<SentRecord, SendError> send(sim::Fiber& fiber, const ProducerRecord& record,
                                            SendCallback callback = {});
    /// Accepts a record, and waits for the result.
    SendResult send_and_wait(sim::Fiber& fiber, const ProducerRecord& record);

    /// Sends all accepted records without lingering, and waits for the results.
    /// Returns false if the deadline passes first, or if the fiber is being unwound.
    bool flush(sim::Fiber& fiber, sim::Deadline deadline = sim::Deadline::never());
    /// Returns the known leaders of a topic's partitions, by index, or null. Departs: Kafka's
    /// partitionsFor() does not return their epochs.
    const std::vector<PartitionLeader>* leaders_of(std::string_view topic) const {
        return metadata_.topic(topic);
    }

    /// Returns the error after which no call can succeed, if any.
    std::optional<wire::ErrorCode> fatal_error() const {
        if (!transactions_ || transactions_->phase() != TransactionPhase::kFatalError) return {};
        return transactions_->error()->code;
    }

    // Transactions, for a producer with a `transactional.id`. Each function waits at most
    // max.block.ms, then fails with kUnknown: after that only the same function can be called, and
    // continues the operation. Without a transactional.id all these calls are illegal.

    /// Obtains the producer id and epoch, which fences earlier producers with the transactional.id
    /// and ends their open transaction. Must be called once, before all others.
    TransactionCallResult init_transactions(sim::Fiber& fiber);
    /// Begins a transaction: it includes all records sent until it ends.
    TransactionCallResult begin_transaction(sim::Fiber& fiber);
    /// Adds offsets of a group, which are committed with the transaction. An abortable error means
    /// that the consumer with this metadata has lost its partitions (KIP-447).
    TransactionCallResult send_offsets_to_transaction(sim::Fiber& fiber, const Offsets& offsets,
                                                      const GroupMetadata& group);
    /// Sends all records of the transaction, then commits it.
    /// Fails: kAbortable if a record or an offset could not be written.
    TransactionCallResult commit_transaction(sim::Fiber& fiber);
    /// Aborts the transaction. Unsent records fail with TRANSACTION_ABORTABLE; written ones are not
    /// returned to consumers with isolation.level=read_committed.
    TransactionCallResult abort_transaction(sim::Fiber& fiber);
    /// Returns the number of the last transaction; the first is 1.
    std::int64_t transaction() const { return transaction_; }

private:
    enum class End : std::uint8_t { kAbort, kCommit };

    TransactionCallResult end_transaction(sim::Fiber& fiber, End end, sim::Deadline deadline);
    template <class F>
    void emit_transaction(sim::Fiber& fiber, const F& event) const;
    sim::Result<SentRecord, SendError> add_record(sim::Fiber& fiber, const ProducerRecord& record,
                                                  SendCallback callback);

    sim::Result<std::int32_t, SendError> choose_partition(sim::Fiber& fiber,
                                                          const ProducerRecord& record,
                                                          sim::Deadline deadline);
    sim::Result<const std::vector<PartitionLeader>*, SendError> partitions_of(
        sim::Fiber& fiber, std::string_view topic, std::size_t at_least, sim::Deadline deadline);
    std::vector<PartitionLoad> loads_of(sim::Fiber& fiber, std::string_view topic,
                                        const std::vector<PartitionLeader>& leaders);
    bool is_available(sim::Fiber& fiber, const PartitionLeader& leader) const;
    void on_appended(const PartitionQueue& queue, const ProducerRecord& record, std::size_t bytes);
    void wake_sender(const PartitionQueue& queue);
    void wake_senders();
    void add_to_transaction(PartitionQueue& queue);

    void follow_leaders(sim::Fiber& fiber);
    void assign_leaders();
    NodeSender* sender_to(BrokerId broker);
    void expire_old_batches(sim::Fiber& fiber);

    const config::ProducerConfig config_;
    sim::Random random_;
    Connections connections_;
    Metadata metadata_;
    std::unique_ptr<ProducerTransactionState>
        transactions_;  // Null if the producer is not idempotent.
    RecordAccumulator accumulator_;
    StickyPartitioner partitioner_;
    Completion completion_;
    std::unique_ptr<TransactionSender> transaction_sender_;  // Null if transactions_ is null.
    std::int64_t transaction_ = 0;
    std::optional<ProducerIdAndEpoch> transaction_identity_;  // Identity at its begin.
    TransactionCallPtr ending_;                               // The last call to end a transaction.
    std::map<BrokerId, std::unique_ptr<NodeSender>> senders_;
    bool look_for_leaders_ = false;  // A queue has no assigned leader.
    sim::Condition first_batch_;     // Notified when a batch is added and there was none.
    bool nothing_to_expire_ = false;
    sim::TaskGroup tasks_;  // Destroyed first: its fibers use all of the above.
};

}  // namespace assize::model::client
