#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <variant>
#include <vector>

#include "model/coordinator/record.h"
#include "model/log/log_types.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/time.h"

namespace assize::model::coordinator {

/// The time of an operation on both clocks of the broker.
struct Now {
    sim::MonotonicInstant monotonic;  // For timeouts.
    std::int64_t wall_ms;             // For timestamps in records: milliseconds since 1970.
};

/// The result of writing the records of an operation.
struct WriteResult {
    wire::ErrorCode error;  // kNone if the records are committed.
    bool is_in_log;         // True also for records that were not committed in time.
};

/// Whether the state changes when the records are appended, or has changed before.
enum class Replay : std::uint8_t { kYes, kNo };

/// The transaction that the records of an operation are part of.
struct WriteTransaction {
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    std::optional<log::VerificationGuard> guard;  // From the partition's leader.
};

/// The decision of an operation on a replicated state: its records, and its response, which is sent
/// when they are committed.
/// Source: Kafka, CoordinatorResult.
template <class Response = std::monostate>
struct Outcome {
    std::vector<CoordinatorRecord> records = {};
    Response response = {};
    Replay replay = Replay::kYes;
    /// Called when the records are appended and applied, with the offset of the first one.
    std::function<void(const std::vector<CoordinatorRecord>&, Offset first, Now)> on_appended = {};
    /// Called when the records are committed or have failed, before the response is sent. It is an
    /// operation of its own. Empty if not needed.
    std::function<Outcome<>(WriteResult, Now)> then = {};
    std::optional<WriteTransaction> transaction = std::nullopt;
    /// Timeout for committing the records. None: that of the shard.
    std::optional<sim::Duration> timeout = std::nullopt;
};

/// Returns the error that clients get when the records of their request cannot be written: one that
/// makes them repeat the request, or look for the coordinator.
/// Source: Kafka, CoordinatorOperationExceptionHelper, TransactionStateManager.
constexpr wire::ErrorCode error_of_append(wire::ErrorCode error) {
    using wire::ErrorCode;
    switch (error) {
        case ErrorCode::kUnknownTopicOrPartition:
        case ErrorCode::kNotEnoughReplicas:
        case ErrorCode::kNotEnoughReplicasAfterAppend:
        case ErrorCode::kRequestTimedOut: return ErrorCode::kCoordinatorNotAvailable;
        case ErrorCode::kNotLeaderOrFollower:
        case ErrorCode::kKafkaStorageError: return ErrorCode::kNotCoordinator;
        case ErrorCode::kMessageTooLarge:
        case ErrorCode::kRecordListTooLarge:
        case ErrorCode::kInvalidFetchSize: return ErrorCode::kUnknownServerError;
        default: return error;
    }
}

}  // namespace assize::model::coordinator
