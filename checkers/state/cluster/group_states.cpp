#include "checkers/state/cluster/group_states.h"

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

void GroupStates::on_event(const Events& event) {
    topic_.on_event(event);
    if (!event.emitter) return;
    if (const auto* changed = event.as<model::GroupStateChanged>()) {
        State& state = groups_[std::string(changed->group)][event.emitter->process];
        if (changed->coordinator_epoch < state.coordinator_epoch) return;
        state = {.name = std::string(changed->to),
                 .reason = std::string(changed->reason),
                 .coordinator_epoch = changed->coordinator_epoch,
                 .changed_at = event.id};
    } else if (const auto* unloaded = event.as<model::CoordinatorUnloaded>()) {
        on(*unloaded, event);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        on(*leader, event);
    } else if (event.as<sim::ProcessDied>()) {
        on_process_died(event);
    }
}

void GroupStates::on(const model::CoordinatorUnloaded& payload, const sim::Event& event) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind != "group") continue;
        State& state = groups_[std::string(trace_.name(subject.name))][event.emitter->process];
        if (payload.coordinator_epoch < state.coordinator_epoch) continue;
        state = {.coordinator_epoch = state.coordinator_epoch, .changed_at = event.id};
    }
}

void GroupStates::on(const model::BecameLeader& payload, const sim::Event& event) {
    const auto partition = partition_of(event);
    for (auto& [id, states] : groups_) {
        const auto own = states.find(event.emitter->process);
        if (!partition || own == states.end() || own->second.name.empty()) continue;
        if (trace_.name(*partition) != topic_.partition_of(id)) continue;
        own->second.coordinator_epoch = payload.leader_epoch.value();
    }
}

void GroupStates::on_process_died(const sim::Event& event) {
    for (auto& [id, states] : groups_) {
        const auto own = states.find(event.emitter->process);
        if (own == states.end()) continue;
        own->second = {.coordinator_epoch = own->second.coordinator_epoch, .changed_at = event.id};
    }
}

const GroupStates::State& GroupStates::of(std::string_view group) const {
    static const State kUnknown;
    const auto states = groups_.find(group);
    if (states == groups_.end()) return kUnknown;
    const auto age = [](const ByBroker::value_type& each) {
        return std::pair(each.second.coordinator_epoch, each.second.changed_at);
    };
    return std::ranges::max_element(states->second, {}, age)->second;
}

}  // namespace assize::checkers
