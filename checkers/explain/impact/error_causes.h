#pragma once

#include <cstdint>

#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"

namespace assize::checkers {

/// The state at the time of an error that tells its causes apart.
enum class Circumstance : std::uint8_t {
    kNone,
    kInvented,       // A fault had sent this error to the client.
    kNeverSent,      // The records got into no request.
    kBlocked,        // send() itself timed out, after max.block.ms.
    kNoLeader,       // Their partition had no leader.
    kUnreachable,    // Its leader advertised an address that clients cannot reach.
    kBelowMinIsr,    // Its ISR was too small, and the leader had rejected an attempt for that.
    kStalledIsr,     // Its leader waited for an in-sync replica that did not fetch.
    kAborted,        // The application had aborted the transaction of the records.
    kReplaced,       // A newer producer with the same transactional.id had started.
    kPolledTooLate,  // The member had exceeded max.poll.interval.ms.
};

/// Fills in the cause, the settings and `is_refusal` of an error, from a table. An error that the
/// table lacks stays as it is.
/// Source: the documentation of Kafka's exceptions and keys.
void add_cause(ClientError& error, Circumstance circumstance, const RunConfig& setup);

}  // namespace assize::checkers
