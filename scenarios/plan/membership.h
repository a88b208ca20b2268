#pragma once

#include <cstddef>
#include <optional>

#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

// Conversions: a [[consumer]] has one table of Kafka's keys, a ConsumerPlan a separate value for
// its membership; likewise for a [[producer]] and its transactions.

/// Returns the membership of one of the consumers, counted from 0; none if they have no group.
std::optional<MembershipPlan> membership_of(const ConsumerScenario& consumers, std::size_t index);

/// Returns Kafka's keys of one of the consumers. If there are several static members, the number of
/// each, from 1, is appended to the instance id.
model::config::Settings own_config(const ConsumerScenario& consumers, std::size_t index);

/// Returns the transactions of one of the producers, counted from 0; none if it has no
/// transactional id.
std::optional<TransactionsPlan> transactions_of(const ProducerScenario& producers,
                                                std::size_t index);

/// Returns the [[producer]] table of this producer in a plan.
ProducerScenario producer_table(const ProducerPlan& producer);
/// Returns the [[consumer]] table of this consumer in a plan.
ConsumerScenario consumer_table(const ConsumerPlan& consumer);

}  // namespace assize::scenarios::format
