#pragma once

// Delays inside a node: docs/guides/faults.md#delays-inside-a-node.

#include <memory>

#include "model/events/delay.h"
#include "sim/fiber.h"
#include "sim/process.h"

namespace assize::model {

/// Returns the oldest fault that applies to the point, or else its usual time, or null.
std::shared_ptr<sim::DelayRule> delay_rule_at(const sim::Process& process, DelayPoint point);

/// Returns true if delay_at() would wait now.
inline bool is_delayed(const sim::Fiber& fiber, DelayPoint point) {
    const sim::Process& process = fiber.process();
    return !process.delay_rules().empty() && delay_rule_at(process, point);
}

/// Requires: is_delayed().
void wait_for_delay(sim::Fiber& fiber, DelayPoint point);

/// Waits if a fault delays this point, for its duration or until it ends. Without a fault or a
/// DelayRule::usual_time it has no effect, and no other fiber runs. The caller holds the locks that
/// Kafka holds there, and afterwards repeats the checks that Kafka repeats.
inline void delay_at(sim::Fiber& fiber, DelayPoint point) {
    if (is_delayed(fiber, point)) wait_for_delay(fiber, point);
}

}  // namespace assize::model
