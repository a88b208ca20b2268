#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "model/client/producer/batch.h"
#include "model/client/producer/buffer_pool.h"
#include "model/client/producer/record.h"
#include "model/client/producer/transaction_state.h"
#include "model/config/client_config.h"
#include "model/types.h"
#include "sim/cached_map.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::client {

/// The batches of one partition that wait to be sent, in the order of sending.
struct PartitionQueue {
    TopicPartition partition;
    std::deque<std::unique_ptr<ProducerBatch>> batches = {};
    bool muted = false;  // A batch is in flight, and no other one may be sent before it completes.
    std::optional<BrokerId> leader = std::nullopt;
    std::optional<LeaderEpoch> leader_epoch = std::nullopt;
    PartitionSequences* sequences = nullptr;  // Null if the producer is not idempotent.
    sim::Condition* sender = nullptr;         // The leader's sender. Null without a leader.

    explicit PartitionQueue(TopicPartition of) : partition(std::move(of)) {}
};

/// The accepted and unsent records of a producer: a queue of batches for each partition.
/// Source: Kafka, RecordAccumulator.
class RecordAccumulator {
public:
    /// `transactions`: null if the producer is not idempotent.
    RecordAccumulator(const config::ProducerConfig& config, ProducerTransactionState* transactions);

    /// Result of adding a record.
    struct Appended {
        SentRecord record;
        PartitionQueue& queue;
        bool may_send;  // There is a new batch, or a full one.
    };
    /// Adds a record to the last batch of its partition, or to a new one. Waits for memory.
    /// Fails: REQUEST_TIMED_OUT if there is no memory by the deadline.
    sim::Result<Appended, SendError> append(sim::Fiber& fiber, const TopicPartition& partition,
                                            const ProducerRecord& record, std::int64_t timestamp_ms,
                                            SendCallback callback, sim::Deadline deadline);

    PartitionQueue& queue(const TopicPartition& partition);
    /// Returns all queues, by partition. Their addresses do not change.
    sim::CachedMap<TopicPartition, PartitionQueue>& queues() { return queues_; }

    /// Returns when the first batch of a queue can be sent: now, when linger or backoff ends, or
    /// never if the queue is empty or muted, or if an idempotent producer has to wait.
    sim::MonotonicInstant ready_at(const PartitionQueue& queue) const;
    /// Removes and returns the first batches of these queues that are ready (see ready_at()), at
    /// most one for each queue, and in total at most max.request.size (but at least one). Assigns
    /// their sequence numbers.
    std::vector<std::unique_ptr<ProducerBatch>> drain(std::vector<PartitionQueue*>& queues,
                                                      sim::MonotonicInstant now);

    /// Returns a batch to its queue for a retry: to the front, or behind batches with lower
    /// sequence numbers.
    void requeue(std::unique_ptr<ProducerBatch> batch);
    /// Returns the records of a batch that was too large for the broker to the queue, in smaller
    /// batches.
    void split_and_requeue(std::unique_ptr<ProducerBatch> batch);
    /// Completes a batch: reports the result to all waiting fibers, and frees its memory.
    void settle(ProducerBatch& batch, const BatchResult& result);

    /// Returns the oldest batch without a result, queued or in flight, or null if there is none.
    ProducerBatch* oldest() const;
    /// Returns the batches without a result, in the order of creation.
    std::vector<ProducerBatch*> unsettled() const;
    /// Removes batches that have a result but are still queued.
    void drop_settled(const TopicPartition& partition);

    /// During a flush, batches do not linger.
    void begin_flush() { flushes_ += 1; }
    void end_flush() { flushes_ -= 1; }

private:
    bool may_send(const PartitionQueue& queue) const {
        if (queue.muted || queue.batches.empty()) return false;
        return !transactions_ || transactions_->may_send(*queue.sequences, *queue.batches.front());
    }
    static void insert(PartitionQueue& queue, std::unique_ptr<ProducerBatch> batch);
    std::unique_ptr<ProducerBatch> make_batch(const TopicPartition& partition,
                                              std::size_t size_limit, std::size_t memory,
                                              sim::MonotonicInstant created_at);

    const config::ProducerConfig& config_;
    ProducerTransactionState* const transactions_;
    BufferPool memory_;
    sim::CachedMap<TopicPartition, PartitionQueue> queues_;
    PartitionQueue* last_used_ = nullptr;  // Records without a key come in runs for one partition.
    /// By the time of creation and the number. The parts of a split batch have its time.
    std::map<std::pair<sim::MonotonicInstant, std::uint64_t>, ProducerBatch*> unsettled_;
    std::uint64_t batches_made_ = 0;
    std::uint32_t flushes_ = 0;
    std::size_t drained_first_ = 0;  // First queue of the last drain, for fairness.
};

}  // namespace assize::model::client
