#include "checkers/properties/liveness/group_stabilises.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

GroupStabilises::GroupStabilises(const sim::Trace& trace, const RunConfig& setup,
                                 const RunClock& clock, const LossOracle& losses)
    : trace_(trace), setup_(setup), clock_(clock), losses_(losses) {
    for (const TopicSetup& topic : setup.topics) {
        topics_[topic.name].added.resize(static_cast<std::size_t>(topic.partitions));
    }
    for (const ConsumerSetup& consumer : setup.consumers) {
        if (!consumer.membership) continue;
        Group& group = groups_[consumer.membership->group];
        for (const std::string& topic : consumer.topics)
            group.subscribers[topic].insert(consumer.name);
        group.metadata_max_age =
            std::max(group.metadata_max_age, consumer.membership->metadata_max_age);
    }
}

void GroupStabilises::on_event(const Events& event) {
    if (groups_.empty()) return;
    states_.on_event(event);
    if (const auto* changed = event.as<model::GroupStateChanged>()) {
        on(*changed, event);
    } else if (event.as<model::BecameLeader>()) {
        look_at_groups(event);
    } else if (const auto* assigned = event.as<model::PartitionAssigned>()) {
        if (!event.emitter) return;
        Group& group = groups_[std::string(assigned->group)];
        group.owners[std::string(assigned->partition)].emplace(trace_.name(event.emitter->process));
        look_at_groups(event);
    } else if (const auto* revoked = event.as<model::PartitionRevoked>()) {
        if (!event.emitter) return;
        groups_[std::string(revoked->group)].owners[std::string(revoked->partition)].erase(
            std::string(trace_.name(event.emitter->process)));
    } else if (const auto* partition = event.as<model::PartitionChanged>()) {
        add_partition(*partition, event.at);
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        topics_.erase(deleted->topic);
    } else if (const auto* phase = event.as<model::PhaseBegan>()) {
        clients_run_ = true;
        const bool is_healed =
            phase->phase == model::Phase::kHealing || phase->phase == model::Phase::kFinalCheck;
        if (!is_healed || healed_at_) return;
        healed_at_ = event.id;
        look_at_groups(event);
    } else if (event.as<model::ConsumersAwaited>()) {
        waited_until_ = event.id;
        look_at_groups(event);
    } else if (event.as<sim::ProcessDied>()) {
        on_process_died(event);
    } else if (event.as<sim::ProcessStarted>() && event.emitter) {
        departed_.erase(std::string(trace_.name(event.emitter->process)));
    }
}

void GroupStabilises::on(const model::GroupStateChanged& payload, const sim::Event& event) {
    Group& group = groups_[std::string(payload.group)];
    // Ignore state changes from an older coordinator epoch. A broker that was paused can still make
    // such changes, but its records are rejected.
    if (payload.coordinator_epoch < states_.of(payload.group).coordinator_epoch) return;
    const bool has_settled = payload.to == "Stable";
    if (!has_settled && !group.unstable_since) {
        group.unstable_since = event.at;
        group.rebalances += 1;
    } else if (has_settled && group.unstable_since) {
        group.longest = std::max(group.longest, event.at - *group.unstable_since);
        group.unstable_since.reset();
    }
    look_at_groups(event);
}

void GroupStabilises::on_process_died(const sim::Event& event) {
    if (!event.emitter) return;
    const std::string name(trace_.name(event.emitter->process));
    if (event.as<sim::ProcessDied>()->death == sim::Death::kReturned) departed_.insert(name);
    for (auto& [id, group] : groups_) {
        for (auto& [partition, owners] : group.owners) owners.erase(name);
    }
}

void GroupStabilises::add_partition(const model::PartitionChanged& event, sim::Instant at) {
    const auto count = static_cast<std::size_t>(event.partition) + 1;
    Topic& topic = topics_[event.topic];
    if (count <= topic.created) return;
    topic.created = count;
    const bool is_known = count <= topic.added.size();
    topic.added.resize(std::max(topic.added.size(), count));
    if (clients_run_ || !is_known) topic.added[count - 1] = at;
}

bool GroupStabilises::is_unowned(const Group& group, const Partition& partition,
                                 sim::Instant at) const {
    const auto is_abandoned = [&](const auto& topic) {
        return std::ranges::includes(departed_, topic.second);
    };
    const auto& [topic, number] = partition;
    const Topic* known = sim::lookup(topics_, topic);
    if (!known || number >= known->count()) return false;
    // A group whose members all restart must not seem to be complete in between.
    if (is_abandoned(*group.subscribers.find(topic)) &&
        !std::ranges::all_of(group.subscribers, is_abandoned))
        return false;
    const std::optional<sim::Instant>& added = known->added[number];
    if (added && at - *added < group.metadata_max_age) return false;
    const std::string name = fmt::format("{}-{}", topic, number);
    // Skip the partition if the metadata record that created it was never committed.
    if (added && !losses_.in_force(name)) return false;
    return sim::value_or_empty(group.owners, name).empty();
}

std::vector<GroupStabilises::Partition> GroupStabilises::unowned(const Group& group,
                                                                 sim::Instant at) const {
    std::vector<Partition> all;
    for (const auto& [topic, subscribers] : group.subscribers) {
        const std::size_t count = sim::value_or_empty(topics_, topic).count();
        for (Partition each{topic, 0}; each.second < count; ++each.second) {
            if (is_unowned(group, each, at)) all.push_back(each);
        }
    }
    return all;
}

bool GroupStabilises::is_stable(const std::string& id, const Group& group) const {
    return setup_.sees_nodes ? states_.of(id).name == "Stable"
                             : unowned(group, clock_.now()).empty();
}

/// Records the first time after the faults at which each group is stable and all its partitions
/// have owners.
void GroupStabilises::look_at_groups(const sim::Event& event) {
    if (!healed_at_) return;
    for (auto& [id, group] : groups_) {
        if (group.stable_at || (setup_.sees_nodes && !is_stable(id, group))) continue;
        std::vector<Partition>& waiting = group.waiting;
        while (!waiting.empty() && !is_unowned(group, waiting.back(), event.at)) waiting.pop_back();
        if (waiting.empty()) waiting = unowned(group, event.at);
        if (waiting.empty()) group.stable_at = event.at;
    }
}

bool GroupStabilises::is_pending(const RunState& run) const {
    return !run.healing().has_failed() && std::ranges::any_of(groups_, [&](const auto& group) {
        // Check the current state as well as `stable_at`. A group that was stable can lose members
        // again if their JoinGroup requests wait for a dead coordinator.
        return !(group.second.stable_at && is_stable(group.first, group.second)) &&
               run.has_running_member(group.first);
    });
}

Findings GroupStabilises::finish(const RunState& run) {
    Findings findings{.property = Property::kGroupStabilises};
    const bool had_time = waited_until_ && !run.healing().has_failed();
    std::int64_t rebalances = 0, judged = 0;
    sim::Duration longest = sim::Duration::zero();
    for (const auto& entry : groups_) {
        const auto& [id, group] = entry;
        rebalances += group.rebalances;
        longest = std::max(longest, group.longest);
        if (!run.has_running_member(id)) continue;
        judged += 1;
        if (group.stable_at) continue;
        const auto describe = [this, &entry](PropertyVerdict& verdict) {
            explain(entry.first, entry.second, verdict);
        };
        (had_time ? findings.violations : findings.doubts)
            .push_back({Anomaly::kUnstableGroup, {.group = id}, run.last_event(), describe});
    }
    findings.was_tested = judged > 0;
    findings.exposure = {{"groups", judged},
                         {"rebalances", rebalances},
                         {"longest_rebalance_ms", sim::whole_ms(longest)}};
    return findings;
}

void GroupStabilises::explain(const std::string& id, const Group& group,
                              PropertyVerdict& verdict) const {
    auto missing = sim::collect<std::string>(unowned(group, clock_.now()), [](const auto& each) {
        return fmt::format("{}-{}", each.first, each.second);
    });
    const std::size_t count = missing.size();
    if (count > 3) missing.resize(3);
    verdict.group = id;
    verdict.summary = fmt::format("group {} did not become stable after the faults", id);
    verdict.expected = "a stable group, and a running owner for each partition";
    const GroupStates::State& state = states_.of(id);
    verdict.observed = state.name.empty() ? "no coordinator has the group"
                                          : fmt::format("it is {} ({})", state.name, state.reason);
    if (!setup_.sees_nodes) verdict.observed = "its members have no complete assignment";
    if (count > 0) {
        verdict.observed += fmt::format("; no consumer reads {}{}", fmt::join(missing, " "),
                                        count > 3 ? fmt::format(" and {} more", count - 3) : "");
    }
    const sim::EventId none{0};
    verdict.witness = {{healed_at_.value_or(none), "the faults are over"},
                       {state.changed_at, "its last change of state", StepKind::kLastState},
                       {waited_until_.value_or(none), "violated here"}};
    keep_few(verdict.witness);
    verdict.subjects = {{"group", id, 0, INT32_MAX}};
}

}  // namespace assize::checkers
