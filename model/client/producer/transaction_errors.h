#pragma once

#include <cstdint>
#include <string_view>

#include "model/wire/api_key.h"
#include "model/wire/error_code.h"
#include "sim/result.h"

namespace assize::model::client {

/// Error returned by the transactional functions of a producer.
struct TransactionError {
    enum class Kind : std::uint8_t {
        kAbortable,    // The transaction cannot be committed: call abort_transaction().
        kFatal,        // The producer cannot continue: close it.
        kUnknown,      // Timed out, may have succeeded: call the same function again, or close.
        kIllegalCall,  // Not allowed in this state, which does not change.
    };

    wire::ErrorCode code;
    Kind kind;

    bool operator==(const TransactionError&) const = default;
};
constexpr std::string_view to_string(TransactionError::Kind kind) {
    switch (kind) {
        case TransactionError::Kind::kAbortable: return "abortable";
        case TransactionError::Kind::kFatal: return "fatal";
        case TransactionError::Kind::kUnknown: return "unknown";
        case TransactionError::Kind::kIllegalCall: return "illegal call";
    }
    return "?";
}

using TransactionCallResult = sim::Result<void, TransactionError>;

/// The effect of an error on a producer with transactions.
enum class ErrorEffect : std::uint8_t {
    kRetry,     // The request is sent again.
    kAbort,     // The transaction has to be aborted.
    kNewEpoch,  // Like kAbort, and the producer needs a new epoch for the next one.
    kFatal,     // The producer cannot continue.
};

/// Returns the effect of an error in the response to a transactional request.
/// Source: Kafka, the handlers in TransactionManager;
/// docs/internals/rules.md#errors-of-transactions.
ErrorEffect effect_of(wire::ApiKey request, wire::ErrorCode error);

/// Returns the effect of an error with which a batch has failed for good.
/// Source: Kafka, TransactionManager.maybeTransitionToErrorState.
ErrorEffect effect_of_failed_batch(wire::ErrorCode error);

/// Returns true if a request may have been executed although the coordinator returned this
/// error.
bool may_be_done_after(wire::ErrorCode error);

}  // namespace assize::model::client
