#pragma once

#include <optional>

#include "checkers/contract/guarantee.h"
#include "checkers/core/run_config.h"

namespace assize::checkers {

/// Returns the guarantee for the records of a producer; none if the property does not depend on
/// the configuration of producers. Source: `written_at_most_once` and `written_in_order`;
/// docs/kafka/rules.md#loss-of-records.
std::optional<Guarantee> guarantee_for_producer(Property property, const ProducerSetup& producer);

}  // namespace assize::checkers
