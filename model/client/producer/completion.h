#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/metadata.h"
#include "model/client/producer/accumulator.h"
#include "model/client/producer/batch.h"
#include "model/client/producer/transaction_state.h"
#include "model/config/client_config.h"
#include "model/rpc/error.h"
#include "model/wire/messages/produce.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/condition.h"

namespace assize::model::client {

/// Handles the result of an attempt to send a batch: acknowledges, retries, splits or fails it.
/// Source: Kafka, Sender.completeBatch and canRetry; see write_status_after().
class Completion {
public:
    Completion(const config::ProducerConfig& config, RecordAccumulator& accumulator,
               ProducerTransactionState* transactions, Metadata& metadata, sim::Random random)
        : config_(config),
          accumulator_(accumulator),
          transactions_(transactions),
          metadata_(metadata),
          backoff_(config.retry_backoff, config.retry_backoff_max),
          random_(random) {}

    using Batches = std::vector<std::unique_ptr<ProducerBatch>>;

    /// Called when the broker has responded, or the connection has ended before that.
    void on_response(sim::Fiber& fiber, Batches batches,
                     const sim::Result<wire::ProduceResponse, rpc::RpcError>& response);
    /// Called when a broker cannot be reached. Refreshes the metadata: the leader may have changed.
    void on_no_connection() { metadata_.request_update(); }
    /// Called when the request could not be sent completely.
    void on_unsent(sim::Fiber& fiber, Batches batches, rpc::RpcError error);
    /// Called when a request without a response (acks=0) was sent.
    void on_sent_without_acks(sim::Fiber& fiber, Batches batches);
    /// Called when delivery.timeout.ms has passed. Settles the batch, even if it is in flight.
    void on_expired(sim::Fiber& fiber, ProducerBatch& batch);
    /// Fails batches whose transaction, or producer, has failed.
    enum class Which : std::uint8_t { kNeverSent, kAll };
    void fail_batches(sim::Fiber& fiber, Which which, wire::ErrorCode error);

    /// Called when an idempotent producer may have a request to send.
    void on_transaction_work() { transaction_work_.notify_all(); }
    sim::Condition& transaction_work() { return transaction_work_; }

private:
    using Failure = ProducerSequences::Failure;
    using PartitionResponse = wire::ProduceResponse::Response::PartitionResponse;

    void on_partition_response(sim::Fiber& fiber, std::unique_ptr<ProducerBatch> batch,
                               const PartitionResponse* response);
    void acknowledge(sim::Fiber& fiber, ProducerBatch& batch, const BatchPlace& place);
    void on_failed_attempt(sim::Fiber& fiber, std::unique_ptr<ProducerBatch> batch,
                           wire::ErrorCode error);
    bool can_retry(sim::Fiber& fiber, const ProducerBatch& batch, wire::ErrorCode error) const;
    void retry(sim::Fiber& fiber, std::unique_ptr<ProducerBatch> batch, wire::ErrorCode error);
    void split(sim::Fiber& fiber, std::unique_ptr<ProducerBatch> batch);
    void fail(sim::Fiber& fiber, ProducerBatch& batch, const SendError& error);
    void notify_of_work();
    void settle(ProducerBatch& batch, const BatchResult& result);
    void release(const ProducerBatch& batch);
    sim::MonotonicInstant after_backoff(sim::Fiber& fiber, const ProducerBatch& batch);

    const config::ProducerConfig& config_;
    RecordAccumulator& accumulator_;
    ProducerTransactionState* const transactions_;  // Null if the producer is not idempotent.
    Metadata& metadata_;
    Backoff backoff_;
    sim::Random random_;
    sim::Condition transaction_work_;
};

}  // namespace assize::model::client
