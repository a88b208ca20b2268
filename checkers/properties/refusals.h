#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// Returns an explanation if an internal topic cannot be created because too few brokers are
/// running. Source: KIP-115.
std::optional<std::string> why_topic_is_missing(std::string_view topic, const RunState& run);
/// Returns an explanation if a producer was rejected because its transaction.timeout.ms exceeds the
/// brokers' limit.
std::optional<std::string> why_timeout_is_refused(const ProducerSetup& producer,
                                                  const RunState& run);
/// Explains why a transactional producer never got a producer id. The cause can be a missing
/// internal topic or a transaction.timeout.ms that is too large. Returns std::nullopt otherwise.
std::optional<std::string> why_producer_is_refused(const ProducerSetup& producer,
                                                   const RunState& run);

/// Checks whether a broker advertises a host name that belongs to no node. Simulated clients cannot
/// reach such a broker. Returns the unreachable address, such as "localhost:9092", or an empty
/// string if the broker is reachable.
std::string unreachable_address(std::int32_t broker, const RunConfig& setup);
/// Returns "broker-1, which advertises ..." if the broker advertises an unreachable address.
/// Otherwise, returns an empty string.
std::string unreachable_broker(std::int32_t broker, const RunConfig& setup);

}  // namespace assize::checkers
