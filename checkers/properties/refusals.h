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
/// Returns an explanation if a transactional producer never got a producer id for one of the two
/// reasons above.
std::optional<std::string> why_producer_is_refused(const ProducerSetup& producer,
                                                   const RunState& run);

/// Returns the address that a broker advertises to simulated clients, such as "localhost:9092", if
/// no node has that host name. Otherwise, returns an empty string.
std::string unreachable_address(std::int32_t broker, const RunConfig& setup);
/// Returns "broker-1, which advertises ..." if the broker advertises an unreachable address.
/// Otherwise, returns an empty string.
std::string unreachable_broker(std::int32_t broker, const RunConfig& setup);

}  // namespace assize::checkers
