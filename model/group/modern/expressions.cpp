#include <algorithm>

#include "model/group/modern/consumer_groups.h"
#include "model/group/modern/group_changes.h"
#include "model/group/modern/topic_pattern.h"

namespace assize::model::group {
namespace {

// Minimum time between two resolutions of a group's expressions.
// Source: REGEX_BATCH_REFRESH_MIN_INTERVAL_MS.
constexpr std::int64_t kLeastRefreshInterval_ms = 10'000;

}  // namespace

void ConsumerGroups::maybe_resolve_expressions(const ConsumerGroup& group,
                                               const std::string& member,
                                               const RequestOrigin& origin, coordinator::Now now) {
    if (group.find(member)->metadata.subscribed_topic_regex.value_or("").empty()) return;
    const TimerKey key{TimerKind::kExpressions, group.id()};
    if (timers_.is_scheduled(key)) return;
    const auto& resolved = group.resolved_expressions();
    if (!resolved.empty()) {
        const auto& last = resolved.begin()->second;  // All are resolved together.
        const std::int64_t age_ms = now.wall_ms - last.timestamp;
        if (age_ms <= kLeastRefreshInterval_ms) return;
        const bool has_all = resolved.size() == group.expression_subscribers().size();
        const bool is_old = sim::Duration::milliseconds(age_ms) > settings_.regex_refresh_interval;
        if (has_all && !is_old && last.version >= newest_topic_offset_) return;
    }
    timers_.schedule(key, now.monotonic);
    if (!origin.may_describe) return;
    DescribableTopics& topics = describable_[group.id()] = {{}, metadata_offset_};
    for (const auto& [name, id] : topics_.ids_by_name()) {
        if (origin.may_describe(name)) topics.names.push_back(name);
    }
}

void ConsumerGroups::resolve_expressions(GroupDraft& draft, coordinator::Now now) const {
    const auto subscribers = draft.group().expression_subscribers();
    const auto before = draft.group().subscribed_topics();
    const auto found = describable_.find(draft.id());
    const DescribableTopics* only = found == describable_.end() ? nullptr : &found->second;
    for (const auto& [expression, count] : subscribers) {
        draft.write(wire::ConsumerGroupRegularExpressionKey{.group_id = draft.id(),
                                                            .regular_expression = expression},
                    wire::ConsumerGroupRegularExpressionValue{
                        .topics = only ? names_matching(expression, only->names)
                                       : topics_matching(expression, topics_),
                        .version = only ? only->metadata_offset : metadata_offset_,
                        .timestamp = now.wall_ms});
    }
    if (draft.group().subscribed_topics() != before ||
        hash_of_topics(draft.group(), topics_) != draft.group().metadata_hash()) {
        bump_epoch(draft, topics_);
    }
}

}  // namespace assize::model::group
