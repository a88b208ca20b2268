#include "reports/timeline/process_spans.h"

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

struct ProcessStatus : ProcessLife {
    std::int64_t leader_epoch = -1;
    bool leads_ensemble = false;
    bool is_replica = false;  // A ZooKeeper server counts as a replica.
    bool in_sync = false;
    bool owns = false;

    Timeline::LaneStateKind state(bool has_zookeeper) const {
        using enum Timeline::LaneStateKind;
        if (is_down) return kDown;
        if (is_paused) return kPaused;
        if (leader_epoch >= 0 || leads_ensemble) return kLeader;
        if (is_replica) return in_sync ? kInSync : kOutOfSync;
        // With ZooKeeper, the role of the controller is drawn as a Timeline::Period.
        if (is_controller && !has_zookeeper) return kActive;
        return owns ? kOwner : kUp;
    }
};

void take_own_event(ProcessStatus& status, const EventLog& log, std::size_t event) {
    status.take(log.kind_of(event));
    if (log.is<sim::ProcessStarted, sim::ProcessDied>(event)) {
        status.leader_epoch = -1;
        status.leads_ensemble = status.owns = false;
        status.in_sync &=
            model::role_of_process(log.process_of(event)) != model::ProcessRole::kZooKeeper;
    } else if (log.is<model::ZabStateChanged>(event)) {
        status.is_replica = true;
        status.in_sync = log.text(event, &model::ZabStateChanged::phase) == "broadcast";
        status.leads_ensemble =
            status.in_sync && log.text(event, &model::ZabStateChanged::state) == "leading";
    } else if (log.is<model::BecameLeader>(event)) {
        status.leader_epoch = log.number(event, &model::BecameLeader::leader_epoch).value_or(0);
    } else if (log.is<model::BecameFollower, model::ReplicaStopped>(event)) {
        status.leader_epoch = -1;
    } else if (log.is<model::PartitionAssigned, model::PartitionRevoked>(event)) {
        status.owns = log.is<model::PartitionAssigned>(event);
    }
}

void take_decision(std::map<std::string, ProcessStatus>& all, const EventLog& log,
                   const Describer& describer, std::size_t event) {
    const auto replicas = log.numbers(event, &model::PartitionChanged::replicas);
    const auto isr = log.numbers(event, &model::PartitionChanged::isr);
    if (!replicas || !isr) return;
    for (auto& [name, status] : all)
        status.is_replica &= model::role_of_process(name) == model::ProcessRole::kZooKeeper;
    for (const std::int64_t id : *replicas) {
        ProcessStatus& status = all[describer.node_name(id)];
        status.is_replica = true;
        status.in_sync = sim::contains(*isr, id);
    }
}

bool changes_life(const EventLog& log, std::size_t event) {
    return log.is<sim::ProcessStarted, sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed,
                  model::ControllerActivated, model::ControllerResigned, model::ZabStateChanged>(
        event);
}

bool changes_role(const EventLog& log, std::size_t event) {
    return log.is<model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                  model::PartitionChanged, model::PartitionAssigned, model::PartitionRevoked>(
        event);
}

/// Requires: `events` is sorted, and its changes of roles concern one partition.
ProcessSpans spans_after(const EventLog& log, const Describer& describer,
                         const std::vector<std::size_t>& events) {
    std::map<std::string, ProcessStatus> statuses;
    ProcessSpans spans;
    for (const std::size_t i : events) {
        const auto update_spans = [&](const std::string& name, const ProcessStatus& status) {
            const auto state = status.state(!describer.zookeeper().servers().empty());
            std::vector<ProcessSpan>& own = spans[name];
            if (own.empty() || own.back().state != state ||
                own.back().leader_epoch != status.leader_epoch)
                own.push_back({i, state, status.leader_epoch});
        };
        if (log.is<model::PartitionChanged>(i)) {
            take_decision(statuses, log, describer, i);
            for (const auto& [name, status] : statuses) update_spans(name, status);
        } else {
            const std::string name(log.process_of(i));
            take_own_event(statuses[name], log, i);
            update_spans(name, statuses[name]);
        }
    }
    return spans;
}

}  // namespace

void ProcessLife::take(std::string_view kind) {
    if (kind == sim::ProcessStarted::kName || kind == sim::ProcessDied::kName)
        *this = {.is_down = kind == sim::ProcessDied::kName};
    if (kind == sim::ProcessPaused::kName || kind == sim::ProcessResumed::kName)
        is_paused = kind == sim::ProcessPaused::kName;
    if (kind == model::ControllerActivated::kName || kind == model::ControllerResigned::kName)
        is_controller = kind == model::ControllerActivated::kName;
}

ProcessSpans process_spans(const EventLog& log, const Describer& describer,
                           std::string_view partition) {
    std::vector<std::size_t> events;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (changes_life(log, i) ||
            (changes_role(log, i) && describer.partition_of(i) == partition))
            events.push_back(i);
    }
    return spans_after(log, describer, events);
}

std::map<std::string, ProcessSpans> process_spans_by_partition(const EventLog& log,
                                                               const Describer& describer) {
    std::map<std::string, std::vector<std::size_t>> lives;  // By process.
    std::map<std::string, std::vector<std::size_t>> roles;  // By partition.
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (changes_life(log, i)) lives[std::string(log.process_of(i))].push_back(i);
        if (changes_role(log, i)) roles[describer.partition_of(i)].push_back(i);
    }
    std::map<std::string, ProcessSpans> all;
    for (auto& [partition, events] : roles) {
        for (const auto& [process, spans] : spans_after(log, describer, events))
            events.insert(events.end(), lives[process].begin(), lives[process].end());
        std::ranges::sort(events);
        all[partition] = spans_after(log, describer, events);
    }
    all[""] = process_spans(log, describer, "");
    return all;
}

}  // namespace assize::reports
