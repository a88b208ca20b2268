#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/client/offsets.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/trace.h"

namespace assize::model::client {

/// Returns the subject of events about a generation of a group: see model/events/group.h.
sim::Subject group_subject(const sim::Incarnation& incarnation, std::string_view group,
                           std::int32_t generation);

/// Emit the events consumer_rebalance_began and consumer_rebalance_ended.
void emit_rebalance_began(sim::Fiber& fiber, const std::string& group, const MemberIdentity& member,
                          const std::string& reason);
void emit_rebalance_ended(sim::Fiber& fiber, const std::string& group, const MemberIdentity& member,
                          std::size_t partitions);

}  // namespace assize::model::client
