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

// These replace the cluster by that of plan_with_zookeeper().

/// KAFKA-6082: an UpdateMetadata of the controller arrives after that of its successor.
void request_of_replaced_controller_is_late(Plan& plan);
/// KIP-380: an UpdateMetadata arrives after its receiver has registered again.
void request_for_last_registration_is_late(Plan& plan);
/// KAFKA-2729: the controller removes a follower from the ISR, and the leader wants to add it.
void follower_loses_its_session(Plan& plan);
/// KAFKA-13407: the controller loses its connection to ZooKeeper, but not its session.
void controller_reconnects(Plan& plan);
/// ZOOKEEPER-4646: a server returns that has missed transactions.
void zookeeper_server_catches_up(Plan& plan);

}  // namespace assize::scenarios
