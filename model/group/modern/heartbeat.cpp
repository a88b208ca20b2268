#include <optional>
#include <utility>

#include "model/group/modern/consumer_groups.h"
#include "model/group/modern/conversion.h"
#include "model/group/modern/group_changes.h"
#include "model/group/modern/member_assignment.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;
using Request = wire::ConsumerGroupHeartbeatRequest;
using Response = wire::ConsumerGroupHeartbeatResponse;

std::optional<TopicPartitions> owned_partitions(const Request& request) {
    if (!request.topic_partitions) return std::nullopt;
    TopicPartitions owned;
    for (const auto& topic : *request.topic_partitions) {
        owned[topic.topic_id].insert(topic.partitions.begin(), topic.partitions.end());
    }
    return owned;
}

/// Returns true if the request has all fields: then the member may have missed a response.
bool is_full_request(const Request& request) {
    return request.rebalance_timeout_ms != -1 && request.topic_partitions &&
           (request.subscribed_topic_names || request.subscribed_topic_regex);
}

Response::Assignment to_response(const PartitionEpochs& partitions) {
    Response::Assignment assignment;
    for (const auto& [topic, numbers] : without_epochs(partitions)) {
        assignment.topic_partitions.push_back(
            {.topic_id = topic, .partitions = {numbers.begin(), numbers.end()}});
    }
    return assignment;
}

coordinator::Outcome<Response> reject(ErrorCode error) {
    return {.response = {.error_code = error}};
}

}  // namespace

// Source: GroupMetadataManager.validateOnlineUpgrade.
bool ConsumerGroups::may_upgrade(const ClassicGroupValue& classic) const {
    return settings_.may_upgrade && classic.protocol_type == "consumer" &&
           std::cmp_less_equal(classic.members.size(), settings_.max_size);
}

ConsumerGroups::Outcome<Response> ConsumerGroups::heartbeat(const Request& request,
                                                            const RequestOrigin& origin,
                                                            coordinator::Now now,
                                                            const ClassicGroupValue* classic) {
    // Reject invalid heartbeats and unknown members.
    if (const auto error = check_request(request, origin.version); error != ErrorCode::kNone) {
        return reject(error);
    }
    const auto found = groups_.find(request.group_id);
    const bool is_new = found == groups_.end();
    if (is_new && request.member_epoch != kJoinEpoch) return reject(ErrorCode::kGroupIdNotFound);
    GroupDraft draft(is_new ? metadata::Shared(ConsumerGroup(request.group_id)) : found->second);
    if (request.member_epoch < kJoinEpoch) return leave_group(draft, request, now);
    if (classic) {
        auto upgraded = from_classic(request.group_id, *classic, topics_);
        if (!upgraded || !may_upgrade(*classic)) return reject(ErrorCode::kGroupIdNotFound);
        draft = std::move(*upgraded);
    }

    const std::string member = request.member_id.empty() ? draw_member_id() : request.member_id;
    const bool is_full = std::cmp_greater_equal(draft.group().members().size(), settings_.max_size);
    const bool is_static = request.instance_id && draft.group().member_of(*request.instance_id);
    if (is_full && !is_static && !draft.group().find(member))
        return reject(ErrorCode::kGroupMaxSizeReached);
    if (const auto error = admit(draft, request, member); error != ErrorCode::kNone) {
        return reject(error);
    }

    // Update the member's subscription, and decide on its assignment.
    const ConsumerMember* known = draft.group().find(member);
    const PartitionEpochs assigned_before = known ? known->assignment.assigned : PartitionEpochs();
    const auto change = update_subscription(draft, request, member, origin);
    if (!change) return reject(change.error());
    if (is_new && !classic) write_first_epoch(draft);
    if (classic && !change->needs_assignment) {  // The assignment of the classic group stays.
        draft.write(wire::ConsumerGroupMetadataKey{.group_id = draft.id()},
                    wire::ConsumerGroupMetadataValue{
                        .epoch = draft.group().epoch(),
                        .metadata_hash = hash_of_topics(draft.group(), topics_)});
    }
    advance_member(draft, member, *change, owned_partitions(request), now);
    maybe_resolve_expressions(draft.group(), member, origin, now);
    if (classic) start_sessions(draft.group(), now);
    start_session(draft.id(), member, *draft.group().find(member), now);

    auto response = respond(draft.group().find(member)->assignment, request, assigned_before);
    response.member_id = member;
    return {.records = draft.take_records(), .response = std::move(response)};
}

ConsumerGroups::Outcome<Response> ConsumerGroups::leave_group(GroupDraft& draft,
                                                              const Request& request,
                                                              coordinator::Now now) const {
    if (const auto error = group::leave(draft, request); error != ErrorCode::kNone) {
        return reject(error);
    }
    if (request.member_epoch != kLeaveStaticEpoch) on_member_left(draft, now);
    return {.records = draft.take_records(),
            .response = {.member_id = request.member_id, .member_epoch = request.member_epoch}};
}

void ConsumerGroups::on_member_left(GroupDraft& draft, coordinator::Now now) const {
    if (settings_.may_downgrade && has_only_classic_members(draft.group())) {
        become_classic(draft, topics_, now.wall_ms);
    } else {
        reassign_erased(draft, topics_);
    }
}

void ConsumerGroups::advance_member(GroupDraft& draft, const std::string& member,
                                    SubscriptionChange change,
                                    const std::optional<TopicPartitions>& owned,
                                    coordinator::Now now) {
    follow_topics(draft, change);
    if (is_assignment_due(draft.group(), now)) update_target(draft, topics_, now.wall_ms);
    reconcile_member(draft, member, change, owned, now);
}

void ConsumerGroups::follow_topics(GroupDraft& draft, SubscriptionChange change) {
    const auto* seen = sim::lookup(topics_seen_, draft.id());
    const bool is_up_to_date =
        seen && seen->version == topics_version_ && seen->epoch <= draft.group().epoch();
    if (is_up_to_date && !change.needs_assignment) return;
    if (change.needs_assignment ||
        hash_of_topics(draft.group(), topics_) != draft.group().metadata_hash()) {
        bump_epoch(draft, topics_);
    }
    topics_seen_[draft.id()] = {.version = topics_version_, .epoch = draft.group().epoch()};
}

bool ConsumerGroups::is_assignment_due(const ConsumerGroup& group, coordinator::Now now) const {
    if (group.epoch() <= group.target_epoch()) return false;
    const sim::Duration interval =
        setting(group.id(), "consumer.assignment.interval.ms", settings_.assignment_interval);
    const auto interval_ms = interval / sim::Duration::milliseconds(1);
    return group.target_timestamp_ms() == 0 ||
           now.wall_ms >= group.target_timestamp_ms() + interval_ms;
}

void ConsumerGroups::reconcile_member(GroupDraft& draft, const std::string& id,
                                      SubscriptionChange change,
                                      const std::optional<TopicPartitions>& owned,
                                      coordinator::Now now) {
    const ConsumerGroup& group = draft.group();
    const ConsumerMember& member = *group.find(id);
    if (member.assignment.is_reconciled_to(group.target_epoch()) && !change.is_changed) return;
    const auto next =
        reconcile(member.assignment, {.target_epoch = group.target_epoch(),
                                      .target = member.target,
                                      .subscribed_topics = group.subscribed_ids(member, topics_),
                                      .subscription_changed = change.is_changed,
                                      .owned = owned,
                                      .is_free = [&](const Uuid& topic, std::int32_t partition) {
                                          return !group.is_owned_by_another(id, topic, partition);
                                      }});
    if (next == member.assignment) return;
    write_assignment(draft, id, next);
    time_revocation(draft.id(), id, *draft.group().find(id), now);
}

Response ConsumerGroups::respond(const MemberAssignment& assignment, const Request& request,
                                 const PartitionEpochs& assigned_before) const {
    const sim::Duration interval =
        setting(request.group_id, "consumer.heartbeat.interval.ms", settings_.heartbeat_interval);
    const auto interval_ms = interval / sim::Duration::milliseconds(1);
    Response response{.member_epoch = assignment.epoch,
                      .heartbeat_interval_ms = static_cast<std::int32_t>(interval_ms)};
    if (request.member_epoch == kJoinEpoch || is_full_request(request) ||
        assignment.assigned != assigned_before) {
        response.assignment = to_response(assignment.assigned);
    }
    return response;
}

}  // namespace assize::model::group
