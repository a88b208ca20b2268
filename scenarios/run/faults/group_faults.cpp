// Faults that concern consumer groups. They slow down an application or make it fail, or they make
// the simulated admin client read or reset the committed offsets.

#include <fmt/format.h>

#include <cstdint>
#include <memory>
#include <set>

#include "model/events.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

/// The state of a task that reads committed offsets with the admin client until it is stopped.
struct OffsetReader {
    bool stopped = false;
    std::uint64_t responses = 0;
    /// The partitions that the group reads, or that have had an offset in any response.
    std::set<model::TopicPartition> seen = {};
};

constexpr FaultWords kSlowProcessingWords{
    "slow $1 down by $2 per record", "slow consumer",
    "$1 slow(s) down(for), and need(s) $2 longer for each record"};

EffectResult make_effect(const fault::SlowProcessing& slow, const FaultTools& tools) {
    const auto names = TRY(resolve_such(tools.world, slow.target, "processes no records of a group",
                                        [&](const std::string& name) {
                                            Workload* user = tools.world.user_of(name);
                                            return user && user->slow_down(sim::Duration::zero());
                                        }));
    const auto slow_down = [&world = tools.world, names](sim::Duration by) {
        for (const std::string& name : names) world.user_of(name)->slow_down(by);
    };
    return Effect{.targets = names,
                  .what = described(kSlowProcessingWords, in_words(names), to_words(slow.by)),
                  .act = [slow_down, by = slow.by] { slow_down(by); },
                  .revert = [slow_down, by = slow.by] { slow_down(-by); }};
}

constexpr FaultWords kReadOffsetsWords{"read the offsets of $1 every $2", "operator",
                                       "a monitoring tool reads the offsets of group $1 every $2"};

EffectResult make_effect(const fault::ReadOffsets& read, const FaultTools& tools) {
    const auto reader = std::make_shared<OffsetReader>();
    // A response leaves out the partitions without an offset, also if a commit was lost.
    reader->seen = partitions_of_groups(tools.world)[read.group];
    const auto go_on_reading = [reader, read, sees_nodes = tools.sees_nodes](
                                   sim::Fiber& fiber, model::client::Admin& admin) {
        while (!reader->stopped) {
            reader->responses += fetch_offsets(fiber, admin, read, sees_nodes, reader->seen);
            fiber.sleep(read.every);
        }
    };
    return Effect{.what = described(kReadOffsetsWords, read.group, to_words(read.every)),
                  .act = [&by = tools.by_operator, go_on_reading] { by.begin(go_on_reading); },
                  .revert = [reader] { reader->stopped = true; },
                  .hits = [reader] { return reader->responses; }};
}

/// Returns the offset that a reset selects, limited to the offsets that the log has.
model::client::AdminResult<std::int64_t> target_of_reset(sim::Fiber& fiber,
                                                         model::client::Admin& admin,
                                                         const fault::ResetOffsets& reset,
                                                         const model::TopicPartition& partition,
                                                         std::optional<std::int64_t> committed) {
    using model::client::AdminError;
    using model::wire::ErrorCode;
    const model::Offset first = TRY(admin.first_offset(fiber, partition));
    const model::Offset end = TRY(admin.end_offset(fiber, partition));
    std::int64_t offset =
        reset.offset.value_or(reset.to == fault::ResetOffsets::To::kEarliest ? 0 : end.value());
    if (reset.shift_by) {
        if (!committed)
            return sim::Failure(
                AdminError{ErrorCode::kInvalidRequest, "there is no committed offset to shift"});
        offset = *committed + *reset.shift_by;
    } else if (reset.by_duration) {
        const std::int64_t since =
            sim::whole_ms(fiber.wall_time().since_origin() - *reset.by_duration);
        const auto found =
            admin.list_offsets(fiber, {partition.topic}, std::max<std::int64_t>(since, 0));
        if (!found.contains(partition))
            return sim::Failure(AdminError{ErrorCode::kLeaderNotAvailable, to_string(partition)});
        if (found.at(partition).value() >= 0) offset = found.at(partition).value();
    }
    return std::max(first.value(), std::min(offset, end.value()));
}

/// Source: Kafka, ConsumerGroupCommand.resetOffsets. Departs: Each partition has its own request.
model::client::AdminResult<void> reset_offsets(sim::Fiber& fiber, model::client::Admin& admin,
                                               const fault::ResetOffsets& reset) {
    using model::wire::ErrorCode;
    const auto group = admin.describe_group(fiber, reset.group);
    if (!group && group.error().code != ErrorCode::kGroupIdNotFound)
        return sim::Failure(group.error());
    if (group && group->state != "Empty" && group->state != "Dead") {
        return sim::Failure(model::client::AdminError{
            ErrorCode::kNonEmptyGroup,
            fmt::format("Offsets can be reset only while group {} is inactive, but its state is {}",
                        reset.group, group->state)});
    }
    const auto committed =
        TRY(admin.group_offsets(fiber, reset.group, model::client::StableOffsets::kNo));
    std::vector<model::TopicPartition> partitions = sim::keys_of(committed);
    if (reset.partition) partitions = {*format::parse_partition(*reset.partition)};
    if (partitions.empty()) {
        return sim::Failure(model::client::AdminError{
            ErrorCode::kGroupIdNotFound, "the group has no committed offsets; name a 'partition'"});
    }
    for (const model::TopicPartition& partition : partitions) {
        std::optional<std::int64_t> from;
        if (committed.contains(partition)) from = committed.at(partition).offset.value();
        const std::int64_t to = TRY(target_of_reset(fiber, admin, reset, partition, from));
        fiber.incarnation().emit(model::OffsetReset{reset.group, to_string(partition), from, to},
                                 {.changed = sim::Changed::kYes});
        TRY(admin.alter_group_offset(fiber, reset.group, partition, model::Offset(to)));
    }
    return {};
}

constexpr FaultWords kResetOffsetsWords{"reset the offsets of $1 $2", "operator",
                                        "the operator asks to reset the offsets of group $1 $2"};

EffectResult make_effect(const fault::ResetOffsets& reset, const FaultTools&) {
    const std::string how =
        reset.to
            ? fmt::format("to the {} offset", reset.kToWords[static_cast<std::size_t>(*reset.to)])
        : reset.offset   ? fmt::format("to {}", *reset.offset)
        : reset.shift_by ? fmt::format("by {:+}", *reset.shift_by)
                         : fmt::format("to {} ago", to_words(*reset.by_duration));
    return Effect{.what = described(kResetOffsetsWords, reset.group, how),
                  .ask = [reset](sim::Fiber& fiber, model::client::Admin& admin) {
                      return response_of(reset_offsets(fiber, admin, reset));
                  }};
}

constexpr FaultWords kPoisonWords{"poison $1 of $2 for $3", "poison record",
                                  "$1 of $2 is one that group $3 can never process"};

EffectResult make_effect(const fault::Poison& poison, const FaultTools& tools) {
    World& world = tools.world;
    const auto is_member = [&](const ConsumerPlan& each) {
        return each.membership && each.membership->group == poison.group;
    };
    if (!world.runs_own_clients() || std::ranges::none_of(world.plan().consumers, is_member))
        return sim::Failure(fmt::format("group {} has no simulated [[consumer]]", poison.group));
    const auto crash = [&world, &counts = tools.down_counts,
                        backoff = poison.backoff](const std::string& name) {
        sim::Simulation& simulation = world.simulation();
        simulation.at(simulation.now(), [&world, name] { world.process(name).crash(); });
        simulation.at(simulation.now() + backoff, [&counts, name] { counts.revive_if_dead(name); });
    };
    const auto record = std::make_shared<PoisonRecord>(PoisonRecord{poison, crash});
    const std::string which =
        poison.offset ? fmt::format("the record at offset {}", *poison.offset) : "the next record";
    return Effect{.what = described(kPoisonWords, which, poison.partition, poison.group),
                  .act = [&world, record] { world.poison_records().push_back(record); },
                  .hits = [record] { return record->failures; }};
}

}  // namespace

EffectResult effect_in_family(const fault::GroupFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
