#pragma once

#include <optional>

#include "model/log/log_config.h"
#include "model/log/log_types.h"
#include "model/log/pending_verifications.h"
#include "model/log/producer_states.h"
#include "model/wire/error_code.h"
#include "model/wire/record_batch.h"
#include "sim/result.h"

namespace assize::model::log {

/// The state of a log that decides whether a leader appends a batch of a producer.
struct ProducerContext {
    const ProducerState* known;               // Null if the log does not know the producer.
    const PendingVerification* verification;  // Null if none is in progress.
    AppendOrigin origin;
    const TransactionContext& terms;
    const LogConfig& config;
};

/// Checks the epoch, the sequence and the transaction of a batch before it is appended. Returns the
/// original if the batch is a duplicate of one of the last few.
/// Requires: the batch has a producer.
/// Fails: kInvalidProducerEpoch, kOutOfOrderSequenceNumber, kInvalidTxnState,
/// kTransactionCoordinatorFenced.
/// Source: Kafka, UnifiedLog.analyzeAndValidateProducerState, ProducerAppendInfo;
/// docs/kafka/rules.md#idempotent-producers, docs/kafka/rules.md#transactional-writes.
sim::Result<std::optional<ProducerBatch>, wire::ErrorCode> check_producer(
    const wire::RecordBatchView& batch, const ProducerContext& context);

/// Returns true if the log has an open transaction of the producer in that epoch.
bool has_open_transaction(const ProducerState* known, ProducerEpoch epoch);

}  // namespace assize::model::log
