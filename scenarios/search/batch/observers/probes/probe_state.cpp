#include "scenarios/search/batch/observers/probes/probe_state.h"

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"

namespace assize::scenarios::probes {

namespace {

template <sim::Payload F, class Add>
constexpr Memory memory(Add) {
    return {&sim::kEventKind<F>, [](const sim::Event& event, ProbeState& probe_state) {
                Add{}(*static_cast<const F*>(event.payload), event, probe_state);
            }};
}

void retire_leader(const sim::Event& event, ProbeState& probe_state) {
    const auto partition = subject_of(event, "leader_epoch");
    if (partition) std::erase(probe_state.partitions[*partition].leaders, event.emitter->process);
}

void set_fenced(ProbeState& probe_state, std::int32_t broker, bool fenced) {
    std::erase(probe_state.fenced_brokers, broker);
    if (fenced) probe_state.fenced_brokers.push_back(broker);
}

ProbeState::Transaction::State state_of(std::string_view name) {
    using enum ProbeState::Transaction::State;
    if (name == "Ongoing") return kOngoing;
    return name.starts_with("Prepare") ? kDecided : kIdle;
}

constexpr Memory kMemories[]{
    memory<model::BecameLeader>(
        [](const auto& payload, const sim::Event& event, ProbeState& probe_state) {
            const auto name = subject_of(event, "leader_epoch");
            if (!name) return;
            ProbeState::Partition& partition = probe_state.partitions[*name];
            std::erase(partition.leaders, event.emitter->process);
            partition.leaders.push_back(event.emitter->process);
            partition.leader_epoch = std::max(partition.leader_epoch, payload.leader_epoch.value());
        }),
    memory<model::BecameFollower>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            retire_leader(event, probe_state);
        }),
    memory<model::ReplicaStopped>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            retire_leader(event, probe_state);
        }),
    memory<model::RecordsConsumed>(
        [](const auto& payload, const sim::Event& event, ProbeState& probe_state) {
            const auto name = subject_of(event, "records");
            if (!name) return;
            std::int64_t& consumed = probe_state.partitions[*name].consumed;
            consumed = std::max(consumed, payload.position_after.value());
        }),
    memory<model::PartitionChanged>(
        [](const auto& payload, const sim::Event& event, ProbeState& probe_state) {
            const auto name = subject_of(event, "leader_epoch");
            if (!name) return;
            probe_state.partitions[*name].isr = payload.isr;
            probe_state.partitions[*name].elr = payload.elr;
        }),
    memory<model::BrokerRegistrationAccepted>(
        [](const auto& payload, const sim::Event&, ProbeState& probe_state) {
            set_fenced(probe_state, payload.broker, payload.fenced);
        }),
    memory<model::BrokerFencingChanged>(
        [](const auto& payload, const sim::Event&, ProbeState& probe_state) {
            set_fenced(probe_state, payload.broker, payload.fenced);
        }),
    memory<model::ControllerActivated>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            probe_state.active_controllers.push_back(event.emitter->process);
        }),
    memory<model::ControllerResigned>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            std::erase(probe_state.active_controllers, event.emitter->process);
        }),
    memory<model::KraftElectionWon>(
        [](const auto& payload, const sim::Event&, ProbeState& probe_state) {
            if (!payload.pre_vote)
                probe_state.metadata_epoch = std::max(probe_state.metadata_epoch, payload.epoch);
        }),
    memory<model::OffsetCommitBegan>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            ProbeState::Process& process = probe_state.processes[event.emitter->process];
            process.group = subject_of(event, "group");
            ++process.commits;
        }),
    memory<model::OffsetCommitEnded>(
        [](const auto&, const sim::Event& event, ProbeState& probe_state) {
            --probe_state.processes[event.emitter->process].commits;
        }),
    memory<model::TransactionStateChanged>(
        [](const auto& payload, const sim::Event& event, ProbeState& probe_state) {
            const auto name = subject_of(event, "transaction");
            if (!name) return;
            probe_state.transactions[*name] = {.state = state_of(payload.to),
                                               .producer_id = payload.producer_id};
        }),
    memory<sim::ProcessStarted>(
        [](const auto& payload, const sim::Event& event, ProbeState& probe_state) {
            probe_state.processes[event.emitter->process].host = payload.host;
        }),
    memory<sim::ProcessDied>([](const auto&, const sim::Event& event, ProbeState& probe_state) {
        const sim::ProcessId process = event.emitter->process;
        for (ProbeState::Partition& each : probe_state.partitions)
            std::erase(each.leaders, process);
        std::erase(probe_state.active_controllers, process);
        probe_state.processes[process].commits = 0;
    }),
    memory<sim::HostLostPower>([](const auto& payload, const sim::Event&, ProbeState& probe_state) {
        probe_state.power_losses.push_back(payload.host);
    }),
};

}  // namespace

bool ProbeState::is_fenced(std::int32_t broker) const {
    return sim::contains(fenced_brokers, broker);
}

bool ProbeState::has_lost_power(sim::ProcessId process) const {
    const std::optional<sim::HostId> host = processes.at(process).host;
    return host && sim::contains(power_losses, *host);
}

bool ProbeState::is_committing(sim::NameId group) const {
    return std::ranges::any_of(
        processes, [&](const Process& each) { return each.commits > 0 && each.group == group; });
}

std::span<const Memory> memories() {
    return kMemories;
}

std::optional<sim::NameId> subject_of(const sim::Event& event, std::string_view kind) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind == kind) return subject.name;
    }
    return std::nullopt;
}

}  // namespace assize::scenarios::probes
