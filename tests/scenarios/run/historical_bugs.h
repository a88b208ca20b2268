#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

// The shortest known faults that show historical bugs of Kafka. Each function sets the faults of a
// small_plan(), and what else the bug needs. Partition orders-0 is on the brokers 1, 2 and 3.

/// KIP-279: the leadership moves away from broker-1 and back, before it has fetched anything.
void leadership_returns_at_once(Plan& plan);
/// KIP-320: broker-2 fetches from broker-1 all the time, and hears of neither the leader that came
/// between nor the truncation.
void follower_misses_two_elections(Plan& plan);
/// KIP-903: the request that adds broker-2 to the ISR arrives after broker-2 has lost its log.
void replica_is_added_too_late(Plan& plan);
/// KIP-497: the request that removes broker-2 from the ISR does not arrive, and broker-2 is
/// elected.
void shrink_is_never_confirmed(Plan& plan);
/// KAFKA-10533.
void controllers_lose_power(Plan& plan);

}  // namespace assize::scenarios
