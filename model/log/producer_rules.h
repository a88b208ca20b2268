#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "model/log/log_config.h"
#include "model/log/log_types.h"
#include "model/log/producer_states.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/record_batch.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::log {

/// The sequence number with which a producer begins in a log that does not know it.
enum class FirstSequence : std::uint8_t {
    kAny,
    kZero,  // For clients that support transaction.version 2.
};

/// The first batch of a transaction that is to be appended to a log.
struct TransactionStart {
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    std::optional<Sequence> base_sequence;  // None for offsets of a group.
    FirstSequence first_sequence = FirstSequence::kAny;
};

/// A transaction that the coordinator is asked about before the log accepts its first batch.
struct PendingVerification {
    VerificationGuard guard;
    ProducerEpoch producer_epoch;
    /// The lowest sequence number that was seen meanwhile. It has to be appended first: otherwise a
    /// batch whose verification has to be repeated would be out of order for ever.
    std::optional<Sequence> lowest_sequence;
    FirstSequence first_sequence;
    std::int64_t started_ms;
};

/// The verifications that are in progress for a log, by producer. Plain memory of the leader.
/// Source: Kafka, ProducerStateManager.verificationStates, VerificationStateEntry (KIP-890).
class PendingVerifications {
public:
    /// Begins a verification, or joins the one that is in progress for this producer. A new
    /// verification gets the guard `unused`.
    VerificationGuard start(const TransactionStart& start, VerificationGuard unused,
                            std::int64_t now_ms);
    /// Returns null if none is in progress.
    const PendingVerification* find(ProducerId producer) const;
    /// Called when a transactional batch or a marker of the producer is in the log: its guards are
    /// of no use any more.
    void end(ProducerId producer) { pending_.erase(producer); }
    /// Removes verifications that never led to an append.
    void remove_expired(std::int64_t now_ms, sim::Duration expiration);

private:
    std::map<ProducerId, PendingVerification> pending_;
};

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
/// docs/internals/rules.md#idempotent-producers, docs/internals/rules.md#transactional-writes.
sim::Result<std::optional<BatchMetadata>, wire::ErrorCode> check_producer(
    const wire::RecordBatchView& batch, const ProducerContext& context);

/// Returns true if the log has an open transaction of the producer in that epoch.
bool has_open_transaction(const ProducerState* known, ProducerEpoch epoch);

}  // namespace assize::model::log
