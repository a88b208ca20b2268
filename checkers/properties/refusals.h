#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// Returns why an internal topic cannot be created: too few brokers run. Source: KIP-115.
std::optional<std::string> why_topic_is_missing(std::string_view topic, const RunState& run);
/// Returns the error of a producer whose transaction.timeout.ms is above the limit of the brokers.
std::optional<std::string> why_timeout_is_refused(const ProducerSetup& producer,
                                                  const RunState& run);
/// Returns why a transactional producer never got an id, if it is for one of these reasons.
std::optional<std::string> why_producer_is_refused(const ProducerSetup& producer,
                                                   const RunState& run);

/// Returns the address that a broker advertises to simulated clients, such as "localhost:9092", if
/// no node has that host name. Otherwise returns an empty text.
std::string unreachable_address(std::int32_t broker, const RunConfig& setup);
/// Returns "broker-1, which advertises ..." with that address, or an empty text if there is none.
std::string unreachable_broker(std::int32_t broker, const RunConfig& setup);

}  // namespace assize::checkers
