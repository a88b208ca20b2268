#include "checkers/explain/impact/outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

/// The longest time without a leader that is no outage: a clean change of leaders takes as long.
constexpr sim::Duration kHandover = sim::Duration::milliseconds(100);

}  // namespace

void Outages::Stopwatch::set(bool is_on, sim::Instant now) {
    if (is_on == since.has_value()) return;
    if (is_on) {
        since = now;
        return;
    }
    if (now > *since) spans.push_back({*since, now});
    if (now - *since > longest) {
        longest = now - *since;
        longest_since = since;
    }
    since.reset();
}

void Outages::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* leads = event.as<model::BecameLeader>()) {
        on(*leads, event);
    } else if (event.as<model::IsrCommitted>() || event.as<model::MinIsrChanged>()) {
        on_isr(event);
    } else if (event.as<model::BecameFollower>() || event.as<model::ReplicaStopped>()) {
        on_end_of_lead(event);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        if (!changed->leader_elected || !changed->unclean) return;
        unclean_.emplace(fmt::format("{}-{}", changed->topic_id, changed->partition),
                         changed->leader_epoch);
    } else if (const auto* fencing = event.as<model::BrokerFencingChanged>()) {
        const bool is_timeout = fencing->fenced && !fencing->in_controlled_shutdown;
        if (is_timeout && faults_.is_before_faults(event.id)) is_unstable_ = true;
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        on_deleted(*deleted);
    } else if (event.name().starts_with("process_")) {
        on_process(event);
    }
}

Outages::Partition* Outages::find(const sim::Event& event, std::string_view topic_id) {
    const auto name = partition_of(event);
    if (!name) return nullptr;
    const std::string_view label = trace_.name(*name);
    if (label.starts_with("__")) return nullptr;
    const auto found = partitions_.find(label);
    const bool is_known = found != partitions_.end() && found->second.topic_id == topic_id;
    return is_known ? &found->second : nullptr;
}

void Outages::on(const model::BecameLeader& fact, const sim::Event& event) {
    Partition* partition = find(event, fact.topic_id);
    if (!partition) {
        const auto name = partition_of(event);
        if (!name || trace_.name(*name).starts_with("__")) return;
        // Another topic of that name, or the first one.
        partition = &partitions_[std::string(trace_.name(*name))];
        partition->topic_id = fact.topic_id;
        partition->leaders.clear();
        partition->last_leader.reset();
        partition->leader_epoch = -1;
    }
    const std::int32_t epoch = fact.leader_epoch.value();
    const sim::ProcessId process = event.emitter->process;
    if (epoch > partition->leader_epoch) {
        const bool is_elected =
            partition->last_leader && (partition->last_leader != process || !is_led(*partition));
        partition->elections += is_elected ? 1 : 0;
        if (is_elected && faults_.is_before_faults(event.id)) calm_elections_ += 1;
        const std::string_view label = trace_.name(*partition_of(event));
        const std::string key =
            fmt::format("{}-{}", fact.topic_id, label.substr(label.rfind('-') + 1));
        partition->unclean_elections += unclean_.contains({key, epoch}) ? 1 : 0;
        partition->leader_epoch = epoch;
        partition->last_leader = process;
        partition->isr = fact.isr.size();
        partition->min_isr = fact.min_isr;
    }
    partition->leaders.insert(process);
    update(*partition);
}

/// The leader of the latest epoch decides which sends it refuses.
void Outages::on_isr(const Events& event) {
    const auto* isr = event.as<model::IsrCommitted>();
    const auto* min_isr = event.as<model::MinIsrChanged>();
    Partition* partition = find(event, isr ? isr->topic_id : min_isr->topic_id);
    const auto epoch = isr ? isr->leader_epoch : min_isr->leader_epoch;
    if (!partition || epoch.value() != partition->leader_epoch) return;
    if (isr) partition->isr = isr->isr.size();
    if (min_isr) partition->min_isr = min_isr->to;
    update(*partition);
}

void Outages::on_end_of_lead(const Events& event) {
    const auto* follows = event.as<model::BecameFollower>();
    const auto* stopped = event.as<model::ReplicaStopped>();
    Partition* partition = find(event, follows ? follows->topic_id : stopped->topic_id);
    if (!partition) return;
    partition->leaders.erase(event.emitter->process);
    update(*partition);
}

void Outages::on_process(const Events& event) {
    const sim::ProcessId process = event.emitter->process;
    const std::string_view name = event.name();
    const bool has_died = name == "process_died";
    if (name == "process_paused") {
        paused_.insert(process);
    } else if (has_died || name == "process_resumed") {
        paused_.erase(process);
    } else {
        return;
    }
    for (auto& [label, partition] : partitions_) {
        if (!partition.leaders.contains(process)) continue;
        if (has_died) partition.leaders.erase(process);
        update(partition);
    }
}

void Outages::on_deleted(const model::TopicDeleted& fact) {
    for (auto& [label, partition] : partitions_) {
        if (topic_of(label) != fact.topic || partition.topic_id != fact.topic_id) continue;
        partition.topic_id.clear();  // No later fact is about this partition.
        partition.leaders.clear();
        partition.without_leader.stop(clock_.now());
        partition.below_min_isr.stop(clock_.now());
    }
}

void Outages::update(Partition& partition) {
    partition.without_leader.set(!is_led(partition), clock_.now());
    partition.below_min_isr.set(std::cmp_less(partition.isr, partition.min_isr), clock_.now());
}

bool Outages::is_led(const Partition& partition) const {
    return std::ranges::any_of(partition.leaders,
                               [&](sim::ProcessId process) { return !paused_.contains(process); });
}

std::vector<PartitionOutage> Outages::summarize() const {
    std::vector<PartitionOutage> outages;
    for (const auto& [label, partition] : partitions_) {
        Stopwatch without_leader = partition.without_leader;
        Stopwatch below_min_isr = partition.below_min_isr;
        without_leader.stop(clock_.now());
        below_min_isr.stop(clock_.now());
        const bool has_outage = without_leader.longest > kHandover ||
                                below_min_isr.longest > sim::Duration::zero() ||
                                partition.elections > 0;
        if (!has_outage) continue;
        outages.push_back({.partition = label,
                           .longest_without_leader = without_leader.longest,
                           .leaderless_since = without_leader.longest_since,
                           .longest_below_min_isr = below_min_isr.longest,
                           .below_min_isr_since = below_min_isr.longest_since,
                           .without_leader = std::move(without_leader.spans),
                           .below_min_isr = std::move(below_min_isr.spans),
                           .elections = partition.elections,
                           .unclean_elections = partition.unclean_elections});
    }
    std::ranges::stable_sort(outages, [](const PartitionOutage& a, const PartitionOutage& b) {
        return std::tie(a.longest_without_leader, a.longest_below_min_isr) >
               std::tie(b.longest_without_leader, b.longest_below_min_isr);
    });
    return outages;
}

std::int64_t Outages::elections() const {
    std::int64_t count = 0;
    for (const auto& [label, partition] : partitions_) count += partition.elections;
    return count;
}

}  // namespace assize::checkers
