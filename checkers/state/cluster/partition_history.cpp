#include "checkers/state/cluster/partition_history.h"

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

const PartitionEvents::Append* PartitionEvents::append_of(
    model::Offset offset, std::optional<model::BrokerId> broker) const {
    for (auto it = appends.rbegin(); it != appends.rend(); ++it) {
        const Append& append = *it;
        if (broker && append.broker != *broker) continue;
        if (append.begin <= offset && offset < append.end) return &append;
        // Stop searching, because this broker's earlier appends have even lower offsets.
        if (broker && append.end <= offset) return nullptr;
    }
    return nullptr;
}

const Leadership* PartitionEvents::leadership_of(std::int32_t broker, sim::EventId at) const {
    const Leadership* last = nullptr;
    for (const Leadership& each : leaderships) {
        if (each.event < at && each.leader.value() == broker) last = &each;
    }
    return last;
}

// --- Topics with the same name -------------------------------------------------------------

PartitionHistory::Named& PartitionHistory::named(const std::string& label) {
    auto& [key, found] = *by_label_.try_emplace(label).first;
    found.label = key;
    return found;
}

PartitionHistory::Named& PartitionHistory::named(sim::NameId name) {
    if (by_name_.size() <= name.value()) by_name_.resize(name.value() + 1);
    Named*& found = by_name_[name.value()];
    if (!found) found = &named(std::string(trace_.name(name)));
    return *found;
}

PartitionShadow& PartitionHistory::find_in(Named& all, std::string_view topic_id) {
    auto& partitions = all.partitions;
    if (!partitions.empty() && (topic_id.empty() || partitions.back()->topic_id == topic_id)) {
        return *partitions.back();
    }
    for (const auto& partition : partitions) {
        if (partition->topic_id.empty()) partition->topic_id = topic_id;
        if (partition->topic_id == topic_id) return *partition;
    }
    return *partitions.emplace_back(std::make_unique<PartitionShadow>(PartitionShadow{
        .number = count_++, .topic_id = std::string(topic_id), .label = std::string(all.label)}));
}

PartitionShadow* PartitionHistory::find(const sim::Event& event, std::string_view topic_id) {
    const auto name = partition_of(event);
    return name ? &find_in(named(*name), topic_id) : nullptr;
}

PartitionShadow* PartitionHistory::find_decided(const sim::Event& event,
                                                std::string_view topic_id) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind == "leader_epoch") return &find_in(named(subject.name), topic_id);
    }
    return nullptr;
}

/// Returns the event lists of the partition that `event` refers to. Returns null if the topic was
/// deleted. That case occurs because a broker emits events until it has applied the deletion.
PartitionEvents* PartitionHistory::events_for(const sim::Event& event, std::string_view topic_id) {
    const auto name = partition_of(event);
    return name && !deletion_of(topic_id) ? &named(*name).events : nullptr;
}

// --- Events --------------------------------------------------------------------------------

void PartitionHistory::on_event(const Events& event) {
    add_to_lists(event);
    const auto* leader = event.as<model::BecameLeader>();
    PartitionShadow* partition = leader ? find(event, leader->topic_id) : nullptr;
    if (!partition) return;
    partition->leaderships.push_back(
        {leader->broker, leader->leader_epoch, leader->start_offset, event.id});
    if (!partition->latest || leader->leader_epoch >= partition->latest->epoch)
        partition->latest = partition->leaderships.back();
}

void PartitionHistory::add_to_lists(const Events& event) {
    using enum PartitionEvents::HowDropped;
    // Records that a log was shortened from the end offset `from` to `to`. If `from` is
    // std::nullopt, we use the last known log end offset.
    const auto drop = [&](const auto& payload, PartitionEvents::HowDropped how,
                          std::optional<std::int64_t> from, std::int64_t to, std::int64_t end) {
        PartitionEvents* events = events_for(event, payload.topic_id);
        if (!events) return;
        const model::BrokerId broker(payload.broker);
        model::Offset& log_end = events->log_ends.try_emplace(broker, 0).first->second;
        const model::Offset before(from.value_or(log_end.value()));
        log_end = model::Offset(end);
        if (to < before.value())
            events->drops.push_back({how, broker, before, model::Offset(to), event.id});
    };
    if (const auto* appended = event.as<model::BatchAppended>()) {
        on(*appended, event);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        if (PartitionEvents* events = events_for(event, leader->topic_id))
            events->leaderships.push_back(
                {leader->broker, leader->leader_epoch, leader->start_offset, event.id});
    } else if (const auto* cut = event.as<model::LogTruncated>()) {
        drop(*cut, kTruncated, cut->from, cut->to, cut->to);
    } else if (const auto* restarted = event.as<model::LogRestarted>()) {
        drop(*restarted, kRestarted, restarted->from, 0, restarted->at);
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        drop(*loaded, kNotRecovered, std::nullopt, loaded->log_end, loaded->log_end);
    } else if (const auto* created = event.as<model::LogCreated>()) {
        drop(*created, kNotRecovered, std::nullopt, created->log_start, created->log_start);
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        on(*deleted, event.id);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        on(*changed, event.id);
    }
}

void PartitionHistory::on(const model::BatchAppended& payload, const sim::Event& event) {
    PartitionEvents* events = events_for(event, payload.topic_id);
    if (!events) return;
    events->log_ends.insert_or_assign(model::BrokerId(payload.broker), model::Offset(payload.end));
    if (payload.origin != model::AppendedBy::kClient) return;
    events->appends.push_back({.begin = model::Offset(payload.base),
                               .end = model::Offset(payload.end),
                               .broker = model::BrokerId(payload.broker),
                               .leader_epoch = model::LeaderEpoch(payload.leader_epoch),
                               .event = event.id});
}

void PartitionHistory::on(const model::PartitionChanged& payload, sim::EventId event) {
    PartitionEvents& events = named(label_in(payload)).events;
    const std::vector<model::BrokerId> now(payload.isr.begin(), payload.isr.end());
    std::vector<model::BrokerId> before;
    if (!events.isr_changes.empty()) before = events.isr_changes.back().now;
    if (before != now)
        events.isr_changes.push_back({std::move(before), now, payload.leader_elected, event});
    const model::LeaderEpoch epoch(payload.leader_epoch);
    if (payload.leader &&
        (events.named_epochs.empty() || events.named_epochs.back().epoch != epoch))
        events.named_epochs.push_back({epoch, event, payload.unclean});
}

void PartitionHistory::on(const model::TopicDeleted& payload, sim::EventId event) {
    all_deletions_[payload.topic].push_back(event);
    deletions_by_id_.emplace(payload.topic_id, event);
    deletions_by_name_.insert_or_assign(payload.topic, event);
    for (auto& [label, each] : by_label_) {
        if (topic_of(label) == payload.topic) each.events = {.was_deleted = true};
    }
}

// --- Queries -------------------------------------------------------------------------------

std::span<const std::unique_ptr<PartitionShadow>> PartitionHistory::with_label(
    std::string_view label) const {
    const auto found = by_label_.find(label);
    if (found == by_label_.end()) return {};
    return found->second.partitions;
}

const PartitionShadow* PartitionHistory::known(std::string_view label,
                                               std::string_view topic_id) const {
    const auto all = with_label(label);
    const auto found = std::find_if(all.rbegin(), all.rend(), [&](const auto& each) {
        return topic_id.empty() || each->topic_id == topic_id;
    });
    return found == all.rend() ? nullptr : found->get();
}

const EpochRuns& PartitionHistory::log_of(std::string_view label, model::BrokerId broker) const {
    const PartitionShadow* partition = known(label, "");
    const ReplicaShadow* replica = partition ? partition->find(broker) : nullptr;
    return replica ? replica->runs : unknown_;
}

const EpochRuns& PartitionHistory::log_of_leader(std::string_view label,
                                                 model::LeaderEpoch epoch) const {
    const PartitionShadow* partition = known(label, "");
    if (!partition || !partition->leaders.contains(epoch)) return unknown_;
    return log_of(label, partition->leaders.at(epoch));
}

const PartitionEvents& PartitionHistory::events_of(std::string_view label) const {
    static const PartitionEvents kNone;
    const auto found = by_label_.find(label);
    return found == by_label_.end() ? kNone : found->second.events;
}

std::optional<sim::EventId> PartitionHistory::deletion_of(std::string_view topic_id) const {
    return sim::optional_at(deletions_by_id_, topic_id);
}

const std::vector<sim::EventId>& PartitionHistory::deletions_named(std::string_view topic) const {
    return sim::value_or_empty(all_deletions_, std::string(topic));
}

std::optional<sim::EventId> PartitionHistory::last_deletion_named(std::string_view topic) const {
    return sim::optional_at(deletions_by_name_, topic);
}

}  // namespace assize::checkers
