#include "model/client/consumer/group/modern_member.h"

#include <utility>

namespace assize::model::client {
namespace {

constexpr std::int32_t kJoinEpoch = 0;
constexpr std::int32_t kLeaveEpoch = -1;
constexpr std::int32_t kLeaveForAWhileEpoch = -2;

ModernMember::Partitions assignment_in(const ModernMember::Response::Assignment& assignment) {
    ModernMember::Partitions partitions;
    for (const auto& topic : assignment.topic_partitions) {
        if (topic.partitions.empty()) continue;
        partitions[topic.topic_id].insert(topic.partitions.begin(), topic.partitions.end());
    }
    return partitions;
}

}  // namespace

MemberIdentity ModernMember::identity() const {
    MemberIdentity identity{.member_id = options_.member_id};
    if (epoch_ > kJoinEpoch) identity.generation = epoch_;
    return identity;
}

bool ModernMember::sends_heartbeats() const {
    return state_ != ModernState::kOutside && state_ != ModernState::kRemoved &&
           state_ != ModernState::kFailed;
}

void ModernMember::join() {
    state_ = ModernState::kJoining;
    epoch_ = kJoinEpoch;
    target_.clear();
    has_new_target_ = false;
    owned_.clear();
    sent_ = Sent();
}

void ModernMember::leave() {
    join();
    state_ = ModernState::kOutside;
}

void ModernMember::remove() {
    join();
    state_ = ModernState::kRemoved;
}

ModernState ModernMember::state_for_target() const {
    return owned_ == target_ && !has_new_target_ ? ModernState::kStable : ModernState::kReconciling;
}

void ModernMember::on_reconciliation_begun() {
    is_reconciling_ = true;
    has_new_target_ = false;
}

void ModernMember::on_reconciled(Partitions owned) {
    is_reconciling_ = false;
    if (state_ != ModernState::kReconciling) return;
    owned_ = std::move(owned);
    if (owned_ == target_) sent_.owned.reset();  // They may be the same as before.
    state_ = ModernState::kAcknowledging;
}

ModernMember::Request ModernMember::heartbeat(const Topics& topics) {
    const bool joins = state_ == ModernState::kJoining;
    Request request{.group_id = options_.group_id,
                    .member_id = options_.member_id,
                    .member_epoch = epoch_,
                    .instance_id = options_.instance_id};
    if (joins || !sent_.topics) {
        request.rack_id = options_.rack_id;
        request.rebalance_timeout_ms = options_.rebalance_timeout_ms;
        request.server_assignor = options_.server_assignor;
    }
    if (joins || sent_.topics != topics) {
        request.subscribed_topic_names.emplace(topics.names.begin(), topics.names.end());
        if (topics.regex) {
            request.subscribed_topic_regex = topics.regex;
        } else if (sent_.topics && sent_.topics->regex) {
            request.subscribed_topic_regex = "";  // Not subscribed by a pattern any more.
        }
    }
    if (joins || sent_.owned != owned_) request.topic_partitions = to_wire(owned_);
    sent_ = Sent{.topics = topics, .owned = owned_};
    if (state_ == ModernState::kAcknowledging) state_ = state_for_target();
    return request;
}

ModernMember::Request ModernMember::leave_request() const {
    return {.group_id = options_.group_id,
            .member_id = options_.member_id,
            .member_epoch = options_.instance_id ? kLeaveForAWhileEpoch : kLeaveEpoch,
            .instance_id = options_.instance_id};
}

std::vector<ModernMember::Request::TopicPartition> ModernMember::to_wire(
    const Partitions& partitions) {
    std::vector<Request::TopicPartition> topics;
    for (const auto& [topic, indexes] : partitions) {
        topics.push_back({.topic_id = topic, .partitions = {indexes.begin(), indexes.end()}});
    }
    return topics;
}

void ModernMember::on_response(const Response& response) {
    if (!sends_heartbeats()) return;  // It has left the group meanwhile.
    epoch_ = response.member_epoch;
    if (response.assignment) {
        const Partitions before = std::exchange(target_, assignment_in(*response.assignment));
        has_new_target_ |= target_ != before;
    }
    // The response to the acknowledging heartbeat shows whether more changes are needed.
    if (state_ == ModernState::kAcknowledging || is_reconciling_) return;
    state_ = state_for_target();
}

bool ModernMember::on_error(wire::ErrorCode error) {
    sent_ = Sent();
    if (!sends_heartbeats()) return false;
    switch (error) {
        case wire::ErrorCode::kNotCoordinator:
        case wire::ErrorCode::kCoordinatorNotAvailable: return true;
        case wire::ErrorCode::kNetworkException:
        case wire::ErrorCode::kRequestTimedOut:
        case wire::ErrorCode::kTopicAuthorizationFailed:
        case wire::ErrorCode::kCoordinatorLoadInProgress: return false;
        case wire::ErrorCode::kFencedMemberEpoch:
        case wire::ErrorCode::kUnknownMemberId: remove(); return true;
        default:
            remove();
            state_ = ModernState::kFailed;
            return false;
    }
}

}  // namespace assize::model::client
