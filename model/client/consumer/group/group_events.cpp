#include "model/client/consumer/group/group_events.h"

#include "model/events/group_client.h"
#include "sim/simulation.h"

namespace assize::model::client {

sim::Subject group_subject(const sim::Incarnation& incarnation, std::string_view group,
                           std::int32_t generation) {
    sim::Trace& trace = incarnation.process().simulation().trace();
    return {"group", trace.intern(group), generation, generation + 1};
}

void emit_rebalance_began(sim::Fiber& fiber, const std::string& group, const MemberIdentity& member,
                          const std::string& reason) {
    const std::int32_t generation = member.generation.value_or(-1);
    fiber.incarnation().emit(
        ConsumerRebalanceBegan{
            .group = group, .member = member.member_id, .generation = generation, .reason = reason},
        {.changed = sim::Changed::kYes,
         .subjects = {group_subject(fiber.incarnation(), group, generation)}});
}

void emit_rebalance_ended(sim::Fiber& fiber, const std::string& group, const MemberIdentity& member,
                          std::size_t partitions) {
    const std::int32_t generation = member.generation.value_or(-1);
    fiber.incarnation().emit(
        ConsumerRebalanceEnded{.group = group,
                               .member = member.member_id,
                               .generation = generation,
                               .partitions = static_cast<std::int32_t>(partitions)},
        {.changed = sim::Changed::kYes,
         .subjects = {group_subject(fiber.incarnation(), group, generation)}});
}

}  // namespace assize::model::client
