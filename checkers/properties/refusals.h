#pragma once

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

}  // namespace assize::checkers
