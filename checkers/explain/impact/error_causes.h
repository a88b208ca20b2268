#pragma once

#include <cstdint>

#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"

namespace assize::checkers {

/// The earlier events of a client that tell the causes of one error apart.
enum class Circumstance : std::uint8_t {
    kNone,
    kNeverSent,      // The records got into no request.
    kBelowMinIsr,    // A leader had refused an attempt with NOT_ENOUGH_REPLICAS.
    kPolledTooLate,  // The member had exceeded max.poll.interval.ms.
};

/// Fills in the cause, the settings and `is_refusal` of an error, from a table. An error that the
/// table lacks stays as it is.
/// Source: the documentation of Kafka's exceptions and keys.
void add_cause(ClientError& error, Circumstance circumstance, const RunConfig& setup);

}  // namespace assize::checkers
