#include "checkers/explain/impact/outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <tuple>

#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// Returns the partition that the event is about. A PartitionChanged event can have two subjects:
/// its record in the metadata log, and then the changed partition. So the last subject is used.
std::optional<sim::NameId> led_partition_of(const sim::Event& event) {
    const bool is_decision = event.as<model::PartitionChanged>() && !event.about.subjects.empty();
    return is_decision ? event.about.subjects.back().name : partition_of(event);
}

}  // namespace

void Outages::Stopwatch::set(bool is_on, sim::Instant now) {
    if (is_on == since.has_value()) return;
    if (since && now - *since > ignores) ended.push_back({*since, now});
    since = is_on ? std::optional(now) : std::nullopt;
}

std::vector<TimeSpan> Outages::Stopwatch::times(sim::Instant now) const {
    Stopwatch stopped = *this;
    stopped.set(false, now);
    return std::move(stopped.ended);
}

const Outages::State& Outages::Partition::state_at(sim::Instant at) const {
    return *std::prev(
        std::ranges::upper_bound(states.begin() + 1, states.end(), at, {}, &State::since));
}

void Outages::on_event(const Events& event) {
    if (!event.emitter) return;
    if (event.as<model::BatchAppended>() || event.as<model::HighWatermarkMoved>()) {
        on_log(event);
    } else if (const auto* leads = event.as<model::BecameLeader>()) {
        on_leader(*leads, event);
    } else if (event.as<model::IsrCommitted>() || event.as<model::MinIsrChanged>()) {
        on_isr(event);
    } else if (event.as<model::BecameFollower>() || event.as<model::ReplicaStopped>()) {
        on_end_of_lead(event);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        note_existence(fmt::format("{}-{}", changed->topic, changed->partition), changed->topic_id);
        if (changed->leader_elected && changed->unclean) {
            unclean_.emplace(fmt::format("{}-{}", changed->topic_id, changed->partition),
                             changed->leader_epoch);
        }
        if (!run_.setup().sees_nodes) on_view(*changed, event);
    } else if (const auto* fencing = event.as<model::BrokerFencingChanged>()) {
        const bool is_timeout = fencing->fenced && !fencing->in_controlled_shutdown;
        if (is_timeout && faults_.is_before_faults(event.id)) is_unstable_ = true;
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        on_deleted(*deleted);
    } else if (event.as<model::ControllerActivated>() || event.as<model::ControllerResigned>() ||
               event.as<model::ZabStateChanged>()) {
        on_controller(event);
    } else if (ProcessEvents::lists(event.any().kind)) {
        on_process(event);
        on_controller(event);
    } else {
        on_group(event);
    }
}

Outages::Partition* Outages::find(const sim::Event& event, std::string_view topic_id) {
    const auto name = led_partition_of(event);
    const auto found = name ? partitions_.find(*name) : partitions_.end();
    const bool is_known = found != partitions_.end() && found->second.topic_id == topic_id;
    return is_known ? &found->second : nullptr;
}

const Outages::Partition* Outages::find(std::string_view name) const {
    const sim::NameId* id = sim::lookup(ids_, name);
    return id ? &partitions_.at(*id) : nullptr;
}

void Outages::on_view(const model::PartitionChanged& payload, const sim::Event& event) {
    const ProcessHistory::Process& leader =
        run_.processes().find(payload.leader ? run_.setup().node_name(*payload.leader) : "");
    if (leader.alive) {
        begin_epoch({.broker = model::BrokerId(*payload.leader),
                     .topic_id = payload.topic_id,
                     .leader_epoch = model::LeaderEpoch(payload.leader_epoch),
                     .partition_epoch = model::PartitionEpoch(payload.partition_epoch),
                     .start_offset = model::Offset(0),
                     .replicas = {},
                     .isr = {},
                     .min_isr = 0},
                    event, *leader.id);
    }
    Partition* partition = find(event, payload.topic_id);
    if (!partition) return;
    const LoggedLeader* logged = sim::lookup(logged_leaders_, partition->name);
    // A former leader that still runs goes on leading for a while, which no poll shows.
    partition->awaits_log = leader.alive && !runs_any(partition->leaders) && logged &&
                            logged->topic_id == payload.topic_id &&
                            logged->epoch < payload.leader_epoch && logged->process != *leader.id;
    partition->leaders.clear();
    if (leader.alive) {
        if (!partition->awaits_log) partition->leaders.insert(*leader.id);
        partition->states.push_back(
            {event.at, *payload.leader, payload.replicas, payload.isr, payload.min_isr});
    }
    update(*partition);
}

void Outages::on_leader(const model::BecameLeader& payload, const Events& event) {
    const sim::ProcessId process = event.emitter->process;
    const std::int32_t epoch = payload.leader_epoch.value();
    Partition* partition = nullptr;
    if (run_.setup().sees_nodes) {
        partition = begin_epoch(payload, event, process);
    } else if (const auto name = led_partition_of(event)) {
        const LoggedLeader own{std::string(payload.topic_id), epoch, process};
        LoggedLeader& logged =
            logged_leaders_.try_emplace(std::string(run_.trace().name(*name)), own).first->second;
        if (logged.topic_id != own.topic_id || logged.epoch < epoch) logged = own;
        partition = find(event, payload.topic_id);
        if (!partition || !partition->awaits_log || partition->last_leader != process) return;
        partition->awaits_log = false;
        partition->states.back().led_until = sim::Instant::never();
    }
    if (!partition) return;
    partition->leaders.insert(process);
    update(*partition);
}

Outages::Partition* Outages::begin_epoch(const model::BecameLeader& payload,
                                         const sim::Event& event, sim::ProcessId process) {
    Partition* partition = find(event, payload.topic_id);
    if (!partition) {
        const auto name = led_partition_of(event);
        if (!name) return nullptr;
        // The topic is new, or was recreated with the same name.
        partition = &partitions_[*name];
        partition->name = run_.trace().name(*name);
        ids_.emplace(partition->name, *name);
        partition->topic_id = payload.topic_id;
        note_existence(partition->name, payload.topic_id);
        partition->leaders.clear();
        partition->last_leader.reset();
        partition->leader_epoch = -1;
    }
    const std::int32_t epoch = payload.leader_epoch.value();
    if (epoch > partition->leader_epoch) {
        const std::string_view label = partition->name;
        const bool is_replaced = partition->last_leader != process || !runs_any(partition->leaders);
        if (partition->last_leader && is_replaced && !label.starts_with("__")) {
            partition->elections += 1;
            if (faults_.is_before_faults(event.id)) calm_elections_ += 1;
        }
        const std::string key =
            fmt::format("{}-{}", payload.topic_id, label.substr(label.rfind('-') + 1));
        partition->unclean_elections += unclean_.contains({key, epoch}) ? 1 : 0;
        if (is_replaced) partition->uncommitted_end = -1;
        partition->leader_epoch = epoch;
        partition->last_leader = process;
        partition->states.push_back({event.at, payload.broker.value(),
                                     numbers_of_brokers(payload.replicas),
                                     numbers_of_brokers(payload.isr), payload.min_isr});
    }
    return partition;
}

/// Records a change of a partition's ISR or min.insync.replicas. Reports from replaced leaders are
/// ignored, because the leader of the latest epoch decides which sends are rejected.
void Outages::on_isr(const Events& event) {
    const auto* isr = event.as<model::IsrCommitted>();
    const auto* min_isr = event.as<model::MinIsrChanged>();
    Partition* partition = find(event, isr ? isr->topic_id : min_isr->topic_id);
    const auto epoch = isr ? isr->leader_epoch : min_isr->leader_epoch;
    if (!partition || epoch.value() != partition->leader_epoch) return;
    State state = partition->states.back();
    state.since = event.at;
    if (isr) state.isr = numbers_of_brokers(isr->isr);
    if (min_isr) state.min_isr = min_isr->to;
    partition->states.push_back(std::move(state));
    update(*partition);
}

void Outages::on_log(const Events& event) {
    const auto* batch = event.as<model::BatchAppended>();
    const auto* moved = event.as<model::HighWatermarkMoved>();
    if (batch && batch->origin == model::AppendedBy::kReplication) return;
    Partition* partition = find(event, batch ? batch->topic_id : moved->topic_id);
    if (!partition || partition->last_leader != event.emitter->process) return;
    if (batch) {
        partition->uncommitted_end = batch->end;
    } else {
        partition->uncommitted.set(false, event.at);
        if (moved->to >= partition->uncommitted_end) partition->uncommitted_end = -1;
    }
    update(*partition);
}

void Outages::on_end_of_lead(const Events& event) {
    const auto* follows = event.as<model::BecameFollower>();
    const auto* stopped = event.as<model::ReplicaStopped>();
    Partition* partition = find(event, follows ? follows->topic_id : stopped->topic_id);
    if (!partition) return;
    // A reassignment adds replicas without a new leader epoch.
    if (State state = partition->states.back();
        follows && !sim::contains(state.replicas, follows->broker.value())) {
        state.since = event.at;
        state.replicas.push_back(follows->broker.value());
        partition->states.push_back(std::move(state));
    }
    partition->leaders.erase(event.emitter->process);
    update(*partition);
}

void Outages::on_controller(const Events& event) {
    const sim::ProcessId process = event.emitter->process;
    const auto* zab = event.as<model::ZabStateChanged>();
    const bool has_died = event.as<sim::ProcessDied>() != nullptr;
    if (has_died || zab) ensemble_leaders_.erase(process);
    if (has_died || event.as<model::ControllerResigned>()) controllers_.erase(process);
    if (zab && zab->state == model::ZabState::kLeading &&
        zab->phase == model::ZabPhase::kBroadcast) {
        ensemble_leaders_.insert(process);
    } else if (event.as<model::ControllerActivated>()) {
        controllers_.insert(process);
        activations_[event.at] = run_.trace().name(process);
    }
    if (activations_.empty()) return;
    const bool sees_ensemble = run_.setup().has_zookeeper() && run_.setup().sees_nodes;
    const bool can_decide = run_.has_quorum() && (!sees_ensemble || runs_any(ensemble_leaders_));
    without_controller_.set(!can_decide || !runs_any(controllers_), event.at);
}

void Outages::on_group(const Events& event) {
    const auto* removed = event.as<model::GroupMemberRemoved>();
    if (const auto* changed = event.as<model::GroupStateChanged>()) {
        Group& group = groups_[std::string(changed->group)];
        // A group that is deleted and created again restarts at generation 0, so forget the highest
        // generation of the old group.
        if (changed->from.empty() && changed->generation == 0) group.generation = 0;
        if (changed->members == 0 || changed->generation <= group.generation) return;
        group.generation = changed->generation;
        group.generations += 1;
    } else if (removed && removed->reason == model::MemberRemoval::kSessionExpired) {
        groups_[std::string(removed->group)].expirations.push_back(
            {event.at, std::string(removed->member)});
    }
}

void Outages::on_process(const Events& event) {
    const sim::ProcessId process = event.emitter->process;
    if (event.as<sim::ProcessStarted>()) return;
    for (auto& [name_id, partition] : partitions_) {
        if (!partition.leaders.contains(process)) continue;
        if (event.as<sim::ProcessDied>()) partition.leaders.erase(process);
        update(partition);
    }
}

void Outages::note_existence(const std::string& partition, std::string_view topic_id) {
    std::vector<Existence>& all = existences_[partition];
    if (!sim::find_by(all, topic_id, &Existence::topic_id))
        all.push_back({std::string(topic_id), {run_.now(), sim::Instant::never()}});
}

TimeSpan Outages::last_absence(std::string_view partition, sim::Instant at) const {
    TimeSpan absence{sim::Instant::origin(), sim::Instant::never()};
    const std::vector<Existence>* all = sim::lookup(existences_, partition);
    if (!all) return absence;
    for (const Existence& each : *all) {
        absence.to = std::min(absence.to, each.span.from);
        if (each.span.to < at) absence = {each.span.to, sim::Instant::never()};
    }
    return absence;
}

void Outages::on_deleted(const model::TopicDeleted& event) {
    for (auto& [partition, all] : existences_) {
        if (topic_of(partition) == event.topic && all.back().topic_id == event.topic_id)
            all.back().span.to = std::min(all.back().span.to, run_.now());
    }
    for (auto& [name_id, partition] : partitions_) {
        if (topic_of(partition.name) != event.topic || partition.topic_id != event.topic_id)
            continue;
        partition.topic_id.clear();  // Later events must not match this partition.
        partition.leaders.clear();
        update(partition);
    }
}

void Outages::update(Partition& partition) {
    State& state = partition.states.back();
    if (partition.last_leader && !partition.leaders.contains(*partition.last_leader))
        state.led_until = std::min(state.led_until, run_.now());
    const bool exists = !partition.topic_id.empty();
    const bool is_led = runs_any(partition.leaders);
    const bool has_few = std::cmp_less(state.isr.size(), state.min_isr);
    partition.without_leader.set(exists && !is_led, run_.now());
    partition.below_min_isr.set(exists && has_few, run_.now());
    partition.uncommitted.set(is_led && !has_few && partition.uncommitted_end >= 0, run_.now());
}

bool Outages::runs_any(const std::set<sim::ProcessId>& processes) const {
    return std::ranges::any_of(
        processes, [&](sim::ProcessId process) { return !run_.processes().find(process).paused; });
}

std::vector<PartitionOutage> Outages::summarize() const {
    std::vector<PartitionOutage> outages;
    for (const auto& [name_id, partition] : partitions_) {
        if (partition.name.starts_with("__")) continue;
        PartitionOutage outage{.partition = partition.name,
                               .without_leader = partition.without_leader.times(run_.now()),
                               .below_min_isr = partition.below_min_isr.times(run_.now()),
                               .elections = partition.elections,
                               .unclean_elections = partition.unclean_elections};
        const auto measure = [](const auto& spans, sim::Duration& length, auto& since) {
            const auto longest = std::ranges::max_element(spans, {}, &TimeSpan::length);
            if (longest == spans.end()) return;
            length = longest->length();
            since = longest->from;
        };
        measure(outage.without_leader, outage.longest_without_leader, outage.leaderless_since);
        measure(outage.below_min_isr, outage.longest_below_min_isr, outage.below_min_isr_since);
        if (outage.longest_without_leader > kHandover || !outage.below_min_isr.empty() ||
            outage.elections > 0) {
            outages.push_back(std::move(outage));
        }
    }
    sim::stable_sort(outages, [](const PartitionOutage& a, const PartitionOutage& b) {
        return std::tie(a.longest_without_leader, a.longest_below_min_isr, b.partition) >
               std::tie(b.longest_without_leader, b.longest_below_min_isr, a.partition);
    });
    return outages;
}

std::map<std::string, std::int64_t> Outages::rebalances() const {
    std::map<std::string, std::int64_t> counts;
    for (const auto& [id, group] : groups_) {
        if (group.generations > 0) counts[id] = group.generations;
    }
    return counts;
}

std::int64_t Outages::elections() const {
    std::int64_t count = 0;
    for (const auto& [name_id, partition] : partitions_) count += partition.elections;
    return count;
}

}  // namespace assize::checkers
