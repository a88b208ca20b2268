// Faults that concern consumer groups. They slow down an application, or make the simulated admin
// client read the committed offsets.

#include <fmt/format.h>

#include <cstdint>
#include <memory>
#include <set>

#include "model/facts.h"
#include "scenarios/faults/effect.h"
#include "scenarios/plan/quantity_text.h"

namespace assize::scenarios {

namespace {

/// The state of a task that reads committed offsets with the admin client until it is stopped.
struct OffsetReader {
    bool stopped = false;
    std::uint64_t answers = 0;
    /// The partitions that have had an offset in any response.
    std::set<model::TopicPartition> seen = {};
};

/// Emits an event for each committed offset that the admin client has read. Normally the group
/// coordinator emits these events, but in some runs the checkers cannot see the coordinator. The
/// events have coordinator_epoch -1, because a client does not know that epoch.
void state_offsets(sim::Fiber& fiber, const fault::ReadOffsets& read, OffsetReader& reader,
                   const model::client::Offsets& offsets) {
    for (const auto& each : offsets) reader.seen.insert(each.first);
    for (const model::TopicPartition& partition : reader.seen) {
        const std::string name = to_string(partition);
        model::CommittedOffsetFetched fact{.group = read.group,
                                           .partition = name,
                                           .offset = std::nullopt,
                                           .coordinator_epoch = -1,
                                           .require_stable = read.require_stable};
        if (offsets.contains(partition)) fact.offset = offsets.at(partition).offset.value();
        fiber.incarnation().emit(fact, {.changed = sim::Changed::kNo});
    }
}

EffectResult make_effect(const fault::SlowProcessing& slow, const FaultTools& tools) {
    const auto names = TRY(resolve_such(tools.world, slow.target, "processes no records of a group",
                                        [&](const std::string& name) {
                                            Workload* user = tools.world.user_of(name);
                                            return user && user->slow_down(sim::Duration::zero());
                                        }));
    const auto slow_down = [&world = tools.world, names](sim::Duration by) {
        for (const std::string& name : names) world.user_of(name)->slow_down(by);
    };
    return Effect{
        .targets = names,
        .what = fmt::format("slow {} down by {} per record", in_words(names), to_words(slow.by)),
        .act = [slow_down, by = slow.by] { slow_down(by); },
        .revert = [slow_down, by = slow.by] { slow_down(-by); }};
}

EffectResult make_effect(const fault::ReadOffsets& read, const FaultTools& tools) {
    const auto stable = read.require_stable ? model::client::RequireStable::kYes
                                            : model::client::RequireStable::kNo;
    const auto reader = std::make_shared<OffsetReader>();
    const auto go_on_reading = [reader, read, stable, sees_nodes = tools.sees_nodes](
                                   sim::Fiber& fiber, model::client::Admin& admin) {
        while (!reader->stopped) {
            if (const auto offsets = admin.group_offsets(fiber, read.group, stable)) {
                reader->answers += 1;
                if (!sees_nodes) state_offsets(fiber, read, *reader, *offsets);
            }
            fiber.sleep(read.every);
        }
    };
    return Effect{
        .what = fmt::format("read the offsets of {} every {}", read.group, to_words(read.every)),
        .act = [&by = tools.by_operator, go_on_reading] { by.begin(go_on_reading); },
        .revert = [reader] { reader->stopped = true; },
        .hits = [reader] { return reader->answers; }};
}

}  // namespace

EffectResult effect_in_family(const fault::GroupFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
