#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Three brokers and three controllers that notice in seconds what takes half a minute by default,
/// the topic "orders" on all of them, two producers and a consumer: and no faults.
Plan small_plan(std::uint64_t seed = 1);

/// The same, but the partitions are shared by consumer-1 and consumer-2, members of the group
/// "billing" with short sessions.
Plan plan_with_group(Commits commits, std::uint64_t seed = 1);

/// The small plan with the pipeline "accounting" of two workers from "orders" to "totals".
Plan plan_with_pipeline(std::uint64_t seed = 1);
/// The small plan, whose producers write in transactions of ten records as "payments-1" and
/// "payments-2".
Plan plan_with_transactions(std::uint64_t seed = 1);

/// The small plan with three ZooKeeper servers instead of the controllers, and sessions of 2 s.
Plan plan_with_zookeeper(std::uint64_t seed = 1);

/// A fault of that phase, so long after it began; until all is healed unless it `lasts`.
FaultPlan fault_at(sim::Duration at, FaultAction action,
                   std::optional<sim::Duration> lasts = std::nullopt);

}  // namespace assize::scenarios
