#include "model/group/modern/consumer_group.h"

#include <algorithm>

namespace assize::model::group {

std::string_view to_string(ConsumerGroupState state) {
    switch (state) {
        case ConsumerGroupState::kEmpty: return "Empty";
        case ConsumerGroupState::kAssigning: return "Assigning";
        case ConsumerGroupState::kReconciling: return "Reconciling";
        case ConsumerGroupState::kStable: return "Stable";
    }
    return "?";
}

ConsumerGroupState ConsumerGroup::state() const {
    if (members_.empty()) return ConsumerGroupState::kEmpty;
    if (epoch() > target_epoch()) return ConsumerGroupState::kAssigning;
    const bool all_reconciled = std::ranges::all_of(members_, [&](const auto& member) {
        return member.second->assignment.is_reconciled_to(target_epoch());
    });
    return all_reconciled ? ConsumerGroupState::kStable : ConsumerGroupState::kReconciling;
}

const ConsumerMember* ConsumerGroup::find(const std::string& member) const {
    const auto found = members_.find(member);
    return found == members_.end() ? nullptr : &*found->second;
}

const std::string* ConsumerGroup::member_of(const std::string& instance) const {
    return sim::lookup(static_members_, instance);
}

bool ConsumerGroup::is_owned_by_another(const std::string& member, const Uuid& topic,
                                        std::int32_t partition) const {
    return std::ranges::any_of(members_, [&](const auto& other) {
        return other.first != member && other.second->assignment.owns(topic, partition);
    });
}

const ServerAssignor& ConsumerGroup::assignor() const {
    std::map<std::string, int> votes;
    for (const auto& [id, member] : members_) {
        if (member->metadata.server_assignor) ++votes[*member->metadata.server_assignor];
    }
    const ServerAssignor* chosen = nullptr;
    int most = 0;
    for (const auto& [name, count] : votes) {
        const ServerAssignor* assignor = find_server_assignor(name);
        if (!assignor || count <= most) continue;
        chosen = assignor;
        most = count;
    }
    return chosen ? *chosen : kServerAssignors.front();
}

std::set<std::string> ConsumerGroup::subscribed_topics(const ConsumerMember& member) const {
    const auto& names = member.metadata.subscribed_topic_names;
    std::set<std::string> topics(names.begin(), names.end());
    const auto resolved = expressions_.find(member.metadata.subscribed_topic_regex.value_or(""));
    if (resolved != expressions_.end()) {
        topics.insert(resolved->second.topics.begin(), resolved->second.topics.end());
    }
    return topics;
}

std::set<std::string> ConsumerGroup::subscribed_topics() const {
    std::set<std::string> topics;
    for (const auto& [id, member] : members_) topics.merge(subscribed_topics(*member));
    return topics;
}

std::set<Uuid> ConsumerGroup::subscribed_ids(const ConsumerMember& member,
                                             const metadata::TopicsImage& topics) const {
    std::set<Uuid> ids;
    for (const std::string& name : subscribed_topics(member)) {
        if (const auto* topic = topics.find(name)) ids.insert(topic->id);
    }
    return ids;
}

std::map<std::string, int> ConsumerGroup::expression_subscribers() const {
    std::map<std::string, int> subscribers;
    for (const auto& [id, member] : members_) {
        const auto& expression = member->metadata.subscribed_topic_regex;
        if (expression && !expression->empty()) ++subscribers[*expression];
    }
    return subscribers;
}

void ConsumerGroup::replay(const wire::ConsumerGroupMetadataKey& /*key*/,
                           const std::optional<wire::ConsumerGroupMetadataValue>& value) {
    if (value) metadata_ = *value;
}

void ConsumerGroup::replay(const wire::ConsumerGroupMemberMetadataKey& key,
                           const std::optional<wire::ConsumerGroupMemberMetadataValue>& value) {
    forget_instance_of(key.member_id);
    if (!value) {
        members_.erase(key.member_id);
        return;
    }
    members_[key.member_id].edit().metadata = *value;
    if (value->instance_id) static_members_[*value->instance_id] = key.member_id;
}

void ConsumerGroup::replay(
    const wire::ConsumerGroupTargetAssignmentMetadataKey& /*key*/,
    const std::optional<wire::ConsumerGroupTargetAssignmentMetadataValue>& value) {
    if (value) target_ = *value;
}

void ConsumerGroup::replay(
    const wire::ConsumerGroupTargetAssignmentMemberKey& key,
    const std::optional<wire::ConsumerGroupTargetAssignmentMemberValue>& value) {
    if (!value && !members_.contains(key.member_id)) return;
    TopicPartitions& target = members_[key.member_id].edit().target;
    target.clear();
    if (!value) return;
    for (const auto& topic : value->topic_partitions) {
        target[topic.topic_id] = {topic.partitions.begin(), topic.partitions.end()};
    }
}

void ConsumerGroup::replay(
    const wire::ConsumerGroupCurrentMemberAssignmentKey& key,
    const std::optional<wire::ConsumerGroupCurrentMemberAssignmentValue>& value) {
    if (!value && !members_.contains(key.member_id)) return;
    members_[key.member_id].edit().assignment =
        value ? to_member_assignment(*value) : MemberAssignment();
}

void ConsumerGroup::replay(const wire::ConsumerGroupRegularExpressionKey& key,
                           const std::optional<wire::ConsumerGroupRegularExpressionValue>& value) {
    if (value) {
        expressions_[key.regular_expression] = *value;
    } else {
        expressions_.erase(key.regular_expression);
    }
}

void ConsumerGroup::forget_instance_of(const std::string& member) {
    std::erase_if(static_members_, [&](const auto& entry) { return entry.second == member; });
}

}  // namespace assize::model::group
