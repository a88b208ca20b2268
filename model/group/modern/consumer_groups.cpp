#include "model/group/modern/consumer_groups.h"

#include <algorithm>

#include "model/config/value.h"
#include "model/group/modern/topic_pattern.h"
#include "model/planted_bug_list.h"
#include "model/types.h"

namespace assize::model::group {

using coordinator::WriteResult;
using wire::ErrorCode;

namespace {

constexpr sim::Duration kRetryBackoff = sim::Duration::milliseconds(500);  // Of timers.

using DescribedGroup = wire::ConsumerGroupDescribeResponse::Group;
using DescribedMember = DescribedGroup::Member;

constexpr std::int8_t kClassicMember = 0;
constexpr std::int8_t kConsumerMember = 1;

/// Returns the partitions whose topics still exist.
template <class Assignment>
Assignment described(const TopicPartitions& partitions, const metadata::TopicsImage& topics) {
    Assignment assignment;
    for (const auto& [id, numbers] : partitions) {
        const auto* topic = topics.find(id);
        if (!topic) continue;
        assignment.topic_partitions.push_back({.topic_id = id,
                                               .topic_name = topic->name,
                                               .partitions = {numbers.begin(), numbers.end()}});
    }
    return assignment;
}

DescribedMember described(const std::string& id, const ConsumerMember& member,
                          const metadata::TopicsImage& topics) {
    const auto& metadata = member.metadata;
    return {
        .member_id = id,
        .instance_id = metadata.instance_id,
        .rack_id = metadata.rack_id,
        .member_epoch = member.assignment.epoch,
        .client_id = metadata.client_id,
        .client_host = metadata.client_host,
        .subscribed_topic_names = metadata.subscribed_topic_names,
        .subscribed_topic_regex = metadata.subscribed_topic_regex,
        .assignment = described<DescribedMember::Assignment>(owned_by(member.assignment), topics),
        .target_assignment = described<DescribedMember::TargetAssignment>(member.target, topics),
        .member_type = metadata.classic_member_metadata ? kClassicMember : kConsumerMember};
}

// Minimum time between two resolutions of a group's expressions.
// Source: REGEX_BATCH_REFRESH_MIN_INTERVAL_MS.
constexpr std::int64_t kMinRefreshInterval_ms = 10'000;

}  // namespace

const ConsumerGroup* ConsumerGroups::find(const std::string& group) const {
    const auto found = groups_.find(group);
    return found == groups_.end() ? nullptr : &*found->second;
}

std::vector<coordinator::CoordinatorRecord> ConsumerGroups::erase(const std::string& group) const {
    GroupDraft draft(groups_.at(group));
    erase_group(draft);
    return draft.take_records();
}

std::string ConsumerGroups::draw_member_id() {
    const std::uint64_t most_significant = member_ids_.next();
    return to_string(Uuid(most_significant, member_ids_.next()));
}

// --- Offsets.

ErrorCode ConsumerGroups::check_commit(const wire::OffsetCommitRequest& request,
                                       std::int16_t version) const {
    // The first version whose generation can be a member epoch.
    constexpr std::int16_t kFirstWithMemberEpoch = 9;
    const ConsumerGroup& group = *find(request.group_id);
    const std::int32_t epoch = request.generation_id_or_member_epoch;
    if (epoch < 0 && group.members().empty()) return ErrorCode::kNone;
    const ConsumerMember* member = group.find(request.member_id);
    if (!member) return ErrorCode::kUnknownMemberId;
    const bool is_classic = member->metadata.classic_member_metadata.has_value();
    const auto stale = is_classic ? ErrorCode::kIllegalGeneration : ErrorCode::kStaleMemberEpoch;
    if (version < kFirstWithMemberEpoch && !is_classic) return ErrorCode::kUnsupportedVersion;
    if (epoch == member->assignment.epoch) return ErrorCode::kNone;
    if (epoch > member->assignment.epoch) return stale;

    const bool has_had_all = std::ranges::all_of(request.topics, [&](const auto& topic) {
        const auto* image = topics_.find(topic.name);
        return image && std::ranges::all_of(topic.partitions, [&](const auto& partition) {
                   const auto since =
                       member->assignment.epoch_of(image->id, partition.partition_index);
                   return since && *since <= epoch;
               });
    });
    return has_had_all ? ErrorCode::kNone : stale;
}

ErrorCode ConsumerGroups::check_fetch(const wire::OffsetFetchRequest::Group& request) const {
    if (!request.member_id && request.member_epoch < 0) return ErrorCode::kNone;
    if (!request.member_id) return ErrorCode::kUnknownServerError;  // Kafka looks up a null id.
    const ConsumerMember* member = find(request.group_id)->find(*request.member_id);
    if (!member) return ErrorCode::kUnknownMemberId;
    if (request.member_epoch == member->assignment.epoch) return ErrorCode::kNone;
    return member->metadata.classic_member_metadata ? ErrorCode::kIllegalGeneration
                                                    : ErrorCode::kStaleMemberEpoch;
}

// --- Time.

void ConsumerGroups::start_session(const std::string& group, const std::string& member,
                                   const ConsumerMember& state, coordinator::Now now) {
    const auto& classic = state.metadata.classic_member_metadata;
    const sim::Duration timeout =
        classic ? sim::Duration::milliseconds(classic->session_timeout_ms)
                : setting(group, "consumer.session.timeout.ms", settings_.session_timeout);
    const int timeouts = settings_.bug == PlantedBug::kSessionExpiresLate ? 3 : 1;
    timers_.schedule({TimerKind::kSession, group, member}, now.monotonic + timeout * timeouts);
}

sim::Duration ConsumerGroups::setting(const std::string& group, std::string_view key,
                                      sim::Duration otherwise) const {
    const auto own = group_settings_->find({metadata::ConfigResourceType::kGroup, group});
    if (own == group_settings_->end()) return otherwise;
    const auto* text = sim::lookup(own->second, key);
    const auto number = text ? config::read_number(*text) : std::nullopt;
    return number ? sim::Duration::milliseconds(*number) : otherwise;
}

void ConsumerGroups::start_sessions(const ConsumerGroup& group, coordinator::Now now) {
    for (const auto& [member, state] : group.members()) {
        start_session(group.id(), member, *state, now);
    }
}

void ConsumerGroups::start_rebalance(TimerKind kind, const std::string& group,
                                     const std::string& member, const ConsumerMember& state,
                                     coordinator::Now now) {
    const TimerKey key{kind, group, member};
    if (kind == TimerKind::kJoin && timers_.is_scheduled(key)) return;
    timers_.schedule(
        key, now.monotonic + sim::Duration::milliseconds(state.metadata.rebalance_timeout_ms));
}

void ConsumerGroups::time_revocation(const std::string& group, const std::string& member,
                                     const ConsumerMember& state, coordinator::Now now) {
    // Members of the classic protocol have timeouts for joining and syncing instead.
    if (state.assignment.state == MemberState::kUnrevokedPartitions &&
        !state.metadata.classic_member_metadata) {
        start_rebalance(TimerKind::kRebalance, group, member, state, now);
    } else {
        timers_.cancel({TimerKind::kRebalance, group, member});
    }
}

bool ConsumerGroups::removes_member(const ConsumerGroup& group, const TimerKey& expired) const {
    const ConsumerMember* member = group.find(expired.member);
    if (!member) return false;  // It left, but its timer remained.
    switch (expired.kind) {
        case TimerKind::kSession: return settings_.bug != PlantedBug::kExpiredMemberKeepsPartitions;
        case TimerKind::kRebalance:
            return member->assignment.state == MemberState::kUnrevokedPartitions;
        case TimerKind::kJoin:
        case TimerKind::kSync: return true;
        case TimerKind::kExpressions: return false;
    }
    return false;
}

ConsumerGroups::Outcome<ConsumerGroups::Expiry> ConsumerGroups::expire_next(coordinator::Now now) {
    const auto expired = timers_.take_expired(now.monotonic);
    const auto group = expired ? groups_.find(expired->group) : groups_.end();
    if (group == groups_.end()) return {};
    GroupDraft draft(group->second);
    if (expired->kind == TimerKind::kExpressions) resolve_expressions(draft, now);
    if (removes_member(draft.group(), *expired)) {
        erase_member(draft, expired->member);
        on_member_left(draft, now);
    }
    const auto try_again = [this, key = *expired](WriteResult result, coordinator::Now when) {
        if (!result.is_in_log) timers_.schedule(key, when.monotonic + kRetryBackoff);
        return Outcome<>();
    };
    return {.records = draft.take_records(),
            .response = {.group = expired->group,
                         .reason = expired->kind == TimerKind::kSession
                                       ? MemberRemoval::kSessionExpired
                                       : MemberRemoval::kRebalanceTimeout},
            .then = try_again};
}

// --- The cluster and the log.

void ConsumerGroups::on_metadata(const metadata::MetadataImage& image) {
    metadata_offset_ = image.end_offset().value();
    group_settings_ = image.configs;
    if (image.topics == topics_) return;
    if (image.topics.ids_by_name() != topics_.ids_by_name()) {
        newest_topic_offset_ = metadata_offset_;
    }
    topics_ = image.topics;
    ++topics_version_;
}

template <class Key, class Value>
bool ConsumerGroups::replay_as(const coordinator::CoordinatorRecord& record) {
    if (coordinator::type_of(record.key) != Key::kRecordId) return false;
    const auto key = coordinator::decode_key<Key>(record.key);
    if (!key) return true;
    const auto value =
        record.value ? coordinator::decode_value<Value>(*record.value) : std::nullopt;
    if (!value && Key::kRecordId == wire::ConsumerGroupMetadataKey::kRecordId) {
        groups_.erase(key->group_id);
        topics_seen_.erase(key->group_id);
        describable_.erase(key->group_id);
        return true;
    }
    auto group = groups_.find(key->group_id);
    if (group == groups_.end()) {
        if (!value) return true;
        group = groups_.emplace(key->group_id, ConsumerGroup(key->group_id)).first;
    }
    group->second.edit().replay(*key, value);
    return true;
}

bool ConsumerGroups::replay(const coordinator::CoordinatorRecord& record) {
    return replay_as<wire::ConsumerGroupCurrentMemberAssignmentKey,
                     wire::ConsumerGroupCurrentMemberAssignmentValue>(record) ||
           replay_as<wire::ConsumerGroupMemberMetadataKey, wire::ConsumerGroupMemberMetadataValue>(
               record) ||
           replay_as<wire::ConsumerGroupMetadataKey, wire::ConsumerGroupMetadataValue>(record) ||
           replay_as<wire::ConsumerGroupTargetAssignmentMemberKey,
                     wire::ConsumerGroupTargetAssignmentMemberValue>(record) ||
           replay_as<wire::ConsumerGroupTargetAssignmentMetadataKey,
                     wire::ConsumerGroupTargetAssignmentMetadataValue>(record) ||
           replay_as<wire::ConsumerGroupRegularExpressionKey,
                     wire::ConsumerGroupRegularExpressionValue>(record);
}

void ConsumerGroups::on_loaded(coordinator::Now now) {
    for (const auto& [id, group] : groups_) {
        start_sessions(*group, now);
        for (const auto& [member, state] : group->members()) {
            time_revocation(id, member, *state, now);
        }
    }
}

DescribedGroup ConsumerGroups::describe(const std::string& id) const {
    const ConsumerGroup* group = find(id);
    if (!group) {
        const auto error =
            id.empty() ? wire::ErrorCode::kInvalidGroupId : wire::ErrorCode::kGroupIdNotFound;
        return {.error_code = error, .group_id = id};
    }
    DescribedGroup result{.group_id = id,
                          .group_state = std::string(to_string(group->state())),
                          .group_epoch = group->epoch(),
                          .assignment_epoch = group->target_epoch(),
                          .assignor_name = std::string(group->assignor().name)};
    for (const auto& [member, state] : group->members()) {
        result.members.push_back(described(member, *state, topics_));
    }
    return result;
}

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
        if (age_ms <= kMinRefreshInterval_ms) return;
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
    const auto before = draft.group().resolved_expressions();
    const DescribableTopics* only = sim::lookup(describable_, draft.id());
    for (const auto& [expression, count] : subscribers) {
        draft.write(wire::ConsumerGroupRegularExpressionKey{.group_id = draft.id(),
                                                            .regular_expression = expression},
                    wire::ConsumerGroupRegularExpressionValue{
                        .topics = only ? names_matching(expression, only->names)
                                       : topics_matching(expression, topics_),
                        .version = only ? only->metadata_offset : metadata_offset_,
                        .timestamp = now.wall_ms});
    }
    // A change counts even if other members subscribe to the same topics by name.
    // Source: GroupMetadataManager.handleRegularExpressionsResult.
    const auto has_changed = [&](const auto& now_resolved) {
        const auto* old = sim::lookup(before, now_resolved.first);
        return old ? old->topics != now_resolved.second.topics
                   : !now_resolved.second.topics.empty();
    };
    if (std::ranges::any_of(draft.group().resolved_expressions(), has_changed) ||
        hash_of_topics(draft.group(), topics_) != draft.group().metadata_hash()) {
        bump_epoch(draft, topics_);
    }
}

}  // namespace assize::model::group
