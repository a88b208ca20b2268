#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "model/coordinator/record.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/result.h"

namespace assize::model::transaction {

/// The state of a transactional id. The numbers are those in the log.
/// Source: Kafka, TransactionState; docs/internals/rules.md#transactions.
enum class TransactionState : std::int8_t {
    kEmpty = 0,              // No transaction since the producer started.
    kOngoing = 1,            // Partitions were added.
    kPrepareCommit = 2,      // Committing: markers are being written.
    kPrepareAbort = 3,       // Aborting: markers are being written.
    kCompleteCommit = 4,     // All markers of a commit are written.
    kCompleteAbort = 5,      // All markers of an abort are written.
    kDead = 6,               // Expired: a tombstone is being written.
    kPrepareEpochFence = 7,  // The coordinator aborts the transaction itself. Never in the log.
};

/// Returns Kafka's name, such as "PrepareCommit".
std::string_view to_string(TransactionState state);
/// Returns none if no state has that name.
std::optional<TransactionState> state_of_name(std::string_view name);
/// Returns none if no state has that number in the log.
std::optional<TransactionState> state_of_number(std::int8_t number);

/// Returns true if this transition of a transactional id is allowed.
bool is_legal(TransactionState from, TransactionState to);

/// Returns true if the end of the transaction is decided and markers may be missing.
constexpr bool is_prepared(TransactionState state) {
    return state == TransactionState::kPrepareCommit || state == TransactionState::kPrepareAbort;
}
/// Returns true if no transaction is open or ending: then the id can expire.
constexpr bool is_idle(TransactionState state) {
    return state == TransactionState::kEmpty || state == TransactionState::kCompleteCommit ||
           state == TransactionState::kCompleteAbort;
}

/// The producer id and epoch in a request.
struct ProducerIdentity {
    ProducerId id;
    ProducerEpoch epoch;

    auto operator<=>(const ProducerIdentity&) const = default;
};

/// The transaction protocol of a client or of the cluster: levels of the feature
/// transaction.version. From 2 on each transaction has its own epoch (KIP-890).
enum class TransactionVersion : std::int16_t { k0 = 0, k1 = 1, k2 = 2 };

constexpr bool has_epoch_per_transaction(TransactionVersion version) {
    return version >= TransactionVersion::k2;
}

/// The last epoch that a producer gets: the next one is reserved for its last marker.
inline constexpr ProducerEpoch kLastEpoch{std::numeric_limits<std::int16_t>::max() - 1};
/// Timeout of a transaction that only its producer can end (KIP-939).
inline constexpr std::int32_t kNoTimeoutMs = std::numeric_limits<std::int32_t>::max();

constexpr bool is_exhausted(ProducerEpoch epoch) {
    return epoch >= kLastEpoch;
}
/// Returns the next epoch, or the same one if it is the largest.
constexpr ProducerEpoch next(ProducerEpoch epoch) {
    return epoch > kLastEpoch ? epoch : ProducerEpoch(static_cast<std::int16_t>(epoch.value() + 1));
}

/// The coordinator's state of a transactional id: the value of its record in __transaction_state.
/// Times are milliseconds since 1970.
/// Source: Kafka, TransactionMetadata, TxnTransitMetadata.
struct TransactionMetadata {
    TransactionState state = TransactionState::kEmpty;
    ProducerId producer_id;
    /// None until the first InitProducerId is committed.
    std::optional<ProducerEpoch> producer_epoch = std::nullopt;
    /// The producer id before the last change.
    std::optional<ProducerId> previous_producer_id = std::nullopt;
    /// The producer id after the current transaction ends, if the epochs of this one are used
    /// up.
    std::optional<ProducerId> next_producer_id = std::nullopt;
    /// The epoch before this one, if it had the same producer id. It is not in the log.
    std::optional<ProducerEpoch> last_producer_epoch = std::nullopt;
    std::int32_t timeout_ms = 0;
    std::set<TopicPartition> partitions = {};  // Partitions without a marker.
    std::optional<std::int64_t> started_at_ms = std::nullopt;
    std::int64_t updated_at_ms = 0;
    TransactionVersion client_version = TransactionVersion::k0;

    bool operator==(const TransactionMetadata&) const = default;

    /// Requires: the first InitProducerId is committed.
    ProducerIdentity producer() const { return {producer_id, *producer_epoch}; }
    /// Returns the producer id and epoch for the next transaction of the client.
    ProducerIdentity producer_afterwards() const {
        return next_producer_id ? ProducerIdentity{*next_producer_id, ProducerEpoch(0)}
                                : producer();
    }
};

/// Encodes the state of a transactional id. `version`: the cluster's transaction.version, which
/// determines the format. Source: Kafka, TransactionLog.
coordinator::CoordinatorRecord record_of(const std::string& transactional_id,
                                         const TransactionMetadata& metadata,
                                         TransactionVersion version);
/// Returns none if the bytes are not a valid value.
std::optional<TransactionMetadata> metadata_of(const wire::Bytes& value);

/// The markers that end a transaction: one in each of its partitions.
struct TransactionMarkers {
    std::string transactional_id;
    ProducerIdentity producer;  // As in the markers.
    bool commit;
    TransactionVersion version;
    std::set<TopicPartition> partitions;
};

// The transitions of a transactional id. Each returns the metadata to write, which takes effect
// when its record is committed. Times are milliseconds since 1970. Requires, for all of them:
// is_legal() for the states before and after. Source: Kafka,
// TransactionMetadata.prepareTransitionTo and its callers.

/// Fields of an InitProducerId request that are stored in the metadata.
struct ProducerStart {
    std::int32_t timeout_ms;
    /// The current epoch as the producer knows it (KIP-360).
    std::optional<ProducerEpoch> expected = std::nullopt;
    ProducerEpoch first_epoch{0};  // Of a new transactional id. Departs: Kafka has only 0.
};

/// Starts the producer with the next epoch. If the request has the epoch before the current one,
/// its response was lost, and it gets the current epoch again.
/// Fails: kProducerFenced for another epoch; kUnknownServerError if there is no next epoch.
sim::Result<TransactionMetadata, wire::ErrorCode> started(const TransactionMetadata& from,
                                                          const ProducerStart& start,
                                                          std::int64_t now_ms);
/// Starts the producer with a new producer id, because the epochs of the old one are used up.
TransactionMetadata started_with(ProducerId id, const TransactionMetadata& from,
                                 const ProducerStart& start, std::int64_t now_ms);

/// Adds partitions to the transaction. The first ones begin it.
TransactionMetadata with_partitions(const std::set<TopicPartition>& added,
                                    const TransactionMetadata& from, TransactionVersion client,
                                    std::int64_t now_ms);

/// Parameters of the end of a transaction.
struct Ending {
    bool commit;
    TransactionVersion version;
    std::optional<ProducerId> next_producer_id = std::nullopt;
};
/// Decides the end of the transaction. From transaction.version 2 on, its markers have the next
/// epoch.
TransactionMetadata prepared(const Ending& ending, const TransactionMetadata& from,
                             std::int64_t now_ms);
/// Completes the transaction after all markers are written.
TransactionMetadata completed(const TransactionMetadata& from, std::int64_t now_ms);

}  // namespace assize::model::transaction
