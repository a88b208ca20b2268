#include "checkers/properties/partition_events.h"

#include <algorithm>
#include <utility>

#include "checkers/core/field.h"
#include "model/facts.h"

namespace assize::checkers {

const PartitionEvents::Append* PartitionEvents::WitnessBuilder::append_of(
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

const PartitionEvents::WitnessBuilder& PartitionEvents::find(std::string_view partition) const {
    static const WitnessBuilder kNone;
    const auto found = stories_.find(partition);
    return found == stories_.end() ? kNone : found->second;
}

PartitionEvents::WitnessBuilder* PartitionEvents::story_of(const sim::Event& event,
                                                           std::string_view topic_id) {
    if (!deleted_topics_.empty() && deleted_topics_.contains(topic_id)) return nullptr;
    const auto partition = partition_of(event);
    return partition ? &stories_[std::string(trace_.name(*partition))] : nullptr;
}

void PartitionEvents::drop(WitnessBuilder& story, Drop dropped) {
    story.log_ends[dropped.broker] = dropped.to;
    if (dropped.to < dropped.from) story.drops.push_back(dropped);
}

void PartitionEvents::forget(const model::TopicDeleted& topic) {
    deleted_topics_.insert(topic.topic_id);
    for (auto& [name, story] : stories_) {
        if (topic_of(name) == topic.topic) story = WitnessBuilder{.was_deleted = true};
    }
}

void PartitionEvents::on_event(const Events& event) {
    if (const auto* appended = event.as<model::BatchAppended>()) {
        WitnessBuilder* story = story_of(event, appended->topic_id);
        if (!story) return;
        story->log_ends[appended->broker] = appended->end;
        if (appended->origin != model::AppendedBy::kClient) return;
        story->appends.push_back({.begin = appended->base,
                                  .end = appended->end,
                                  .broker = appended->broker,
                                  .leader_epoch = appended->leader_epoch,
                                  .event = event.id});
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        WitnessBuilder* story = story_of(event, leader->topic_id);
        if (!story) return;
        story->leads.push_back({.broker = leader->broker.value(),
                                .leader_epoch = leader->leader_epoch.value(),
                                .log_end = leader->start_offset.value(),
                                .event = event.id});
    } else if (const auto* cut = event.as<model::LogTruncated>()) {
        WitnessBuilder* story = story_of(event, cut->topic_id);
        if (!story) return;
        drop(*story, {HowDropped::kTruncated, cut->broker, cut->from, cut->to, event.id});
    } else if (const auto* restarted = event.as<model::LogRestarted>()) {
        WitnessBuilder* story = story_of(event, restarted->topic_id);
        if (!story) return;
        drop(*story, {HowDropped::kRestarted, restarted->broker, restarted->from, 0, event.id});
        story->log_ends[restarted->broker] = restarted->at;
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        WitnessBuilder* story = story_of(event, loaded->topic_id);
        if (!story) return;
        const std::int64_t before = story->log_ends[loaded->broker];
        drop(*story,
             {HowDropped::kNotRecovered, loaded->broker, before, loaded->log_end, event.id});
    } else if (const auto* created = event.as<model::LogCreated>()) {
        WitnessBuilder* story = story_of(event, created->topic_id);
        if (!story) return;
        const std::int64_t before = story->log_ends[created->broker];
        drop(*story,
             {HowDropped::kNotRecovered, created->broker, before, created->log_start, event.id});
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        forget(*deleted);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        WitnessBuilder& story = stories_[changed->topic + "-" + std::to_string(changed->partition)];
        if (story.isr != changed->isr) {
            story.isr_changes.push_back({.before = story.isr,
                                         .now = changed->isr,
                                         .elects = changed->leader_elected,
                                         .event = event.id});
        }
        story.isr = changed->isr;
    } else if (event.name() == "process_died" && event.emitter) {
        std::string how = text_in(event, "death").value_or("");
        std::ranges::replace(how, '_', ' ');
        deaths_.push_back({.process = std::string(trace_.name(event.emitter->process)),
                           .how = std::move(how),
                           .event = event.id});
    }
}

}  // namespace assize::checkers
