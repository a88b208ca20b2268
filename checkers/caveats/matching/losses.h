#pragma once

#include "checkers/caveats/matching/observation.h"
#include "checkers/caveats/matching/transactions.h"

namespace assize::checkers {

// The consequences of committed records that a new leader lacks.

inline constexpr Anomalies kOfLosses =
    kOfBrokenTransactions | kStuckClients | kTransactionInvariants |
    Anomalies{Anomaly::kLostWrite,           Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite,
              Anomaly::kInconsistentOffsets, Anomaly::kPollSkip,       Anomaly::kCommitRegression,
              Anomaly::kStaleOffsetFetch,    Anomaly::kTwoOwners};
inline constexpr Anomalies kOfDivergence =
    kOfLosses | Anomalies{Anomaly::kLocalInvariant, Anomaly::kReplicaInvariant};
inline constexpr Anomalies kOfMissingTombstones{Anomaly::kLostWrite, Anomaly::kPollSkip,
                                                Anomaly::kSkippedProcessing,
                                                Anomaly::kTornTransaction};

/// The records are gone. That affects their producers, readers and transactions, or, in an internal
/// topic, the groups and transactional ids of that partition.
void add_loss(Observation& seen, const Loss& loss, const Cause& cause);
/// The same for the records from an offset on, of a partition that has had no leader since `cause`.
void add_loss_without_leader(Observation& seen, const std::string& partition, std::int64_t from,
                             Loss::Cause kind, const Cause& cause);
/// The same for all losses with one cause.
void add_losses(Observation& seen, Loss::Cause cause);
/// A replica differs from the others without Kafka noticing. Its invariants do not hold, and if it
/// is elected, that is a loss.
void add_divergence(Observation& seen, UndetectedDivergence::Cause cause);
/// A tombstone is not in a log that needs it. Readers of that log pass its offset.
void add_missing_tombstone(Observation& seen, state::SendRef send,
                           const state::RecordLocation& location, const Cause& cause);

/// Returns true if a loss with a known cause takes the record at an offset, written in that epoch.
bool is_taken_by_loss(const Observation& seen, std::string_view partition, std::int64_t offset,
                      std::int32_t leader_epoch);

}  // namespace assize::checkers
