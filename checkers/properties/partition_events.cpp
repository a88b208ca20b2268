#include "checkers/properties/partition_events.h"

#include <algorithm>
#include <utility>

#include "checkers/core/field.h"
#include "model/facts.h"

namespace assize::checkers {

const PartitionEvents::Append* PartitionEvents::OfPartition::append_of(
    std::int64_t offset, std::optional<std::int32_t> broker) const {
    for (auto it = appends.rbegin(); it != appends.rend(); ++it) {
        const Append& append = *it;
        if (broker && append.broker != *broker) continue;
        if (append.begin <= offset && offset < append.end) return &append;
        // Earlier appends of the same leader have lower offsets.
        if (broker && append.end <= offset) return nullptr;
    }
    return nullptr;
}

const PartitionEvents::OfPartition& PartitionEvents::find(std::string_view partition) const {
    static const OfPartition kNone;
    const auto found = by_partition_.find(partition);
    return found == by_partition_.end() ? kNone : found->second;
}

PartitionEvents::OfPartition* PartitionEvents::events_for(const sim::Event& event,
                                                          std::string_view topic_id) {
    if (!deleted_topics_.empty() && deleted_topics_.contains(topic_id)) return nullptr;
    const auto partition = partition_of(event);
    return partition ? &by_partition_[std::string(trace_.name(*partition))] : nullptr;
}

void PartitionEvents::drop(OfPartition& of_partition, Drop dropped) {
    of_partition.log_ends[dropped.broker] = dropped.to;
    if (dropped.to < dropped.from) of_partition.drops.push_back(dropped);
}

void PartitionEvents::forget(const model::TopicDeleted& topic) {
    deleted_topics_.insert(topic.topic_id);
    for (auto& [name, of_partition] : by_partition_) {
        if (topic_of(name) == topic.topic) of_partition = OfPartition{.was_deleted = true};
    }
}

void PartitionEvents::on_event(const Events& event) {
    if (const auto* appended = event.as<model::BatchAppended>()) {
        OfPartition* of_partition = events_for(event, appended->topic_id);
        if (!of_partition) return;
        of_partition->log_ends[appended->broker] = appended->end;
        if (appended->origin != model::AppendedBy::kClient) return;
        of_partition->appends.push_back({.begin = appended->base,
                                         .end = appended->end,
                                         .broker = appended->broker,
                                         .leader_epoch = appended->leader_epoch,
                                         .event = event.id});
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        OfPartition* of_partition = events_for(event, leader->topic_id);
        if (!of_partition) return;
        of_partition->leads.push_back({.broker = leader->broker.value(),
                                       .leader_epoch = leader->leader_epoch.value(),
                                       .log_end = leader->start_offset.value(),
                                       .event = event.id});
    } else if (const auto* cut = event.as<model::LogTruncated>()) {
        OfPartition* of_partition = events_for(event, cut->topic_id);
        if (!of_partition) return;
        drop(*of_partition, {HowDropped::kTruncated, cut->broker, cut->from, cut->to, event.id});
    } else if (const auto* restarted = event.as<model::LogRestarted>()) {
        OfPartition* of_partition = events_for(event, restarted->topic_id);
        if (!of_partition) return;
        drop(*of_partition,
             {HowDropped::kRestarted, restarted->broker, restarted->from, 0, event.id});
        of_partition->log_ends[restarted->broker] = restarted->at;
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        OfPartition* of_partition = events_for(event, loaded->topic_id);
        if (!of_partition) return;
        const std::int64_t before = of_partition->log_ends[loaded->broker];
        drop(*of_partition,
             {HowDropped::kNotRecovered, loaded->broker, before, loaded->log_end, event.id});
    } else if (const auto* created = event.as<model::LogCreated>()) {
        OfPartition* of_partition = events_for(event, created->topic_id);
        if (!of_partition) return;
        const std::int64_t before = of_partition->log_ends[created->broker];
        drop(*of_partition,
             {HowDropped::kNotRecovered, created->broker, before, created->log_start, event.id});
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        forget(*deleted);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        OfPartition& of_partition =
            by_partition_[changed->topic + "-" + std::to_string(changed->partition)];
        if (of_partition.isr != changed->isr) {
            of_partition.isr_changes.push_back({.before = of_partition.isr,
                                                .now = changed->isr,
                                                .elects = changed->leader_elected,
                                                .event = event.id});
        }
        of_partition.isr = changed->isr;
        if (changed->leader_elected && changed->leader)
            of_partition.elections.push_back(
                {*changed->leader, changed->leader_epoch, -1, event.id});
    } else if (event.name() == "process_died" && event.emitter) {
        std::string how = text_in(event, "death").value_or("");
        std::ranges::replace(how, '_', ' ');
        deaths_.push_back({.process = std::string(trace_.name(event.emitter->process)),
                           .how = std::move(how),
                           .event = event.id});
    }
}

}  // namespace assize::checkers
