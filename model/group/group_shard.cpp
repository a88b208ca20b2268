#include "model/group/group_shard.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <string_view>
#include <type_traits>

#include "model/group/modern/change_events.h"
#include "model/wire/messages/group_metadata_key.h"
#include "model/wire/messages/group_metadata_value.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

ConsumerGroupSettings settings_of(const config::BrokerConfig& config) {
    return {.session_timeout = config.group_consumer_session_timeout,
            .heartbeat_interval = config.group_consumer_heartbeat_interval,
            .assignment_interval = config.group_consumer_assignment_interval,
            .regex_refresh_interval = config.group_consumer_regex_refresh_interval,
            .max_size = config.group_consumer_max_size,
            .may_upgrade = may_upgrade(config.group_consumer_migration_policy),
            .may_downgrade = may_downgrade(config.group_consumer_migration_policy),
            .bug = config.bug};
}

}  // namespace

GroupShard::GroupShard(const config::BrokerConfig& config, sim::Random random,
                       std::shared_ptr<GroupTrace> trace)
    : config_(config),
      trace_(std::move(trace)),
      classic_(config, random, trace_),
      modern_(settings_of(config), random.split("modern")) {}

// --- Members.

std::pair<WaiterId, GroupShard::Waiting> GroupShard::add_waiter() {
    const WaiterId id(++last_waiter_);
    return {id, waiters_.try_emplace(id).first->second.future()};
}

void GroupShard::send_replies(std::vector<WaiterReply> replies) {
    for (WaiterReply& reply : replies) {
        const auto waiter = waiters_.extract(reply.to);
        if (!waiter.empty()) waiter.mapped().set(std::move(reply.response));
    }
}

template <class Response>
GroupShard::Outcome<Response> GroupShard::classic_outcome(Response response) {
    Effects effects = classic_.take_effects();
    send_replies(std::move(effects.replies));
    Outcome<Response> outcome{.records = std::move(effects.records),
                              .response = std::move(response),
                              .replay = coordinator::Replay::kNo};
    if (!std::holds_alternative<std::monostate>(effects.then)) {
        outcome.then = [this, then = std::move(effects.then)](WriteResult result,
                                                              coordinator::Now now) {
            classic_.on_written(then, result, now);
            return classic_outcome(std::monostate());
        };
    }
    return outcome;
}

template <class Response>
GroupShard::Outcome<Response> GroupShard::modern_outcome(const std::string& group,
                                                         Outcome<Response> outcome,
                                                         MemberRemoval removal) {
    if (outcome.records.empty()) return outcome;
    auto before = sim::optional_at(modern_.groups(), group);
    // If a join converts the group, the member gets an epoch only if no rebalance is needed.
    auto assignment = ClassicGroups::Assignment::kStale;
    if constexpr (std::is_same_v<Response, wire::JoinGroupResponse>) {
        if (outcome.response.generation_id != kJoinEpoch)
            assignment = ClassicGroups::Assignment::kCurrent;
    }
    outcome.on_appended = [this, group, before = std::move(before), removal, assignment](
                              const auto&, Offset, coordinator::Now now) {
        const ConsumerGroup* after = modern_.find(group);
        emit_changes({.before = before ? &**before : nullptr, .after = after, .removal = removal},
                     modern_.topics(), *trace_);
        if (before && !after) classic_.start_downgraded(group, assignment, now);
        // Members of a classic group that was converted to the new protocol have to rejoin.
        send_replies(classic_.take_effects().replies);
    };
    return outcome;
}

GroupShard::MemberResult<wire::JoinGroupResponse> GroupShard::join(
    const wire::JoinGroupRequest& request, const RequestOrigin& origin, coordinator::Now now) {
    const ConsumerGroup* modern = modern_.find(request.group_id);
    if (modern && !modern->members().empty()) {
        return {modern_outcome(request.group_id, modern_.join(request, origin, now))};
    }
    if (modern && request.member_id.empty()) {
        // make_way_for_classic() could not write its records.
        return {{.response = join_error(ErrorCode::kCoordinatorNotAvailable, {})}};
    }
    const auto [id, waiting] = add_waiter();
    classic_.join(request, origin, id, now);
    return {classic_outcome(wire::JoinGroupResponse()), waiting};
}

GroupShard::MemberResult<wire::SyncGroupResponse> GroupShard::sync(
    const wire::SyncGroupRequest& request, coordinator::Now now) {
    if (modern_.find(request.group_id)) return {{.response = modern_.sync(request, now)}};
    const auto [id, waiting] = add_waiter();
    classic_.sync(request, id, now);
    return {classic_outcome(wire::SyncGroupResponse()), waiting};
}

GroupShard::Outcome<wire::HeartbeatResponse> GroupShard::heartbeat(
    const wire::HeartbeatRequest& request, coordinator::Now now) {
    if (modern_.find(request.group_id)) return {.response = modern_.heartbeat(request, now)};
    return classic_outcome(classic_.heartbeat(request, now));
}

GroupShard::Outcome<wire::LeaveGroupResponse> GroupShard::leave(
    const wire::LeaveGroupRequest& request, coordinator::Now now) {
    if (modern_.find(request.group_id)) {
        return modern_outcome(request.group_id, modern_.leave(request, now));
    }
    return classic_outcome(classic_.leave(request, now));
}

GroupShard::Outcome<wire::ConsumerGroupHeartbeatResponse> GroupShard::heartbeat(
    const wire::ConsumerGroupHeartbeatRequest& request, const RequestOrigin& origin,
    coordinator::Now now) {
    const ClassicGroup* classic = classic_.find(request.group_id);
    std::optional<wire::GroupMetadataValue> with_members;
    if (classic && !classic->members().empty()) {
        with_members = classic->to_value(classic->assignment());
    }
    auto outcome = modern_.heartbeat(request, origin, now, with_members ? &*with_members : nullptr);
    // Kafka answers the waiting members before it knows whether the conversion succeeds.
    if (with_members && outcome.records.empty() && request.member_epoch == kJoinEpoch &&
        check_request(request, origin.version) == ErrorCode::kNone &&
        modern_.may_upgrade(*with_members)) {
        classic_.interrupt(request.group_id, now);
        send_replies(classic_.take_effects().replies);
    }
    if (classic && !with_members && !outcome.records.empty()) {
        // An empty classic group is deleted, except its offsets.
        outcome.records.insert(
            outcome.records.begin(),
            coordinator::tombstone(wire::GroupMetadataKey{.group = request.group_id}));
    }
    return modern_outcome(request.group_id, std::move(outcome));
}

GroupShard::Outcome<> GroupShard::make_way_for_classic(const std::string& group) {
    const ConsumerGroup* modern = modern_.find(group);
    if (!modern || !modern->members().empty()) return {};
    return modern_outcome(group, Outcome<>{.records = modern_.erase(group)});
}

// --- The state of a shard.

void GroupShard::on_metadata(const metadata::MetadataImage& image) {
    if (!dynamic_configs_.is_same(image.configs)) {
        dynamic_configs_ = image.configs;
        modern_.configure(settings_of(metadata::broker_config(image, config_)));
    }
    modern_.on_metadata(image);
}

void GroupShard::replay(const coordinator::CoordinatorRecord& record, Offset at, Offset committed) {
    const auto type = coordinator::type_of(record.key);
    if (type == wire::OffsetCommitKey::kRecordId) {
        const auto key = coordinator::decode_key<wire::OffsetCommitKey>(record.key);
        if (!key) return;
        if (record.value && !modern_.find(key->group)) classic_.create_simple(key->group);
        replay_offset(*key, record, at, committed);
    } else if (type == wire::GroupMetadataKey::kRecordId) {
        const auto key = coordinator::decode_key<wire::GroupMetadataKey>(record.key);
        if (!key) return;
        classic_.replay(
            *key, record.value ? coordinator::decode_value<wire::GroupMetadataValue>(*record.value)
                               : std::nullopt);
    } else {
        modern_.replay(record);
    }
}

void GroupShard::on_loaded(Offset end, coordinator::Now now) {
    // In a compacted log, the offsets of a group can come before the group.
    for (const auto& [id, group] : modern_.groups()) classic_.erase_simple(id);
    trace_->loaded(end, generations(), offsets_.count());
    next_clean_up_ = now.monotonic + config_.offsets_retention_check_interval;
    classic_.on_loaded(now);
    modern_.on_loaded(now);
    for (const auto& [id, group] : modern_.groups()) {
        emit_changes({.before = nullptr, .after = &*group, .is_loaded = true}, modern_.topics(),
                     *trace_);
    }
}

void GroupShard::on_unloaded() {
    classic_.on_unloaded();
    send_replies(classic_.take_effects().replies);
    waiters_.clear();
    trace_->unloaded(generations());
}

GroupTrace::Generations GroupShard::generations() const {
    GroupTrace::Generations generations;
    for (const auto& [id, group] : classic_.groups()) generations[id] = group.generation();
    for (const auto& [id, group] : modern_.groups()) generations[id] = group->epoch();
    return generations;
}

sim::MonotonicInstant GroupShard::next_deadline() const {
    return std::min({next_clean_up_, classic_.next_deadline(), modern_.next_deadline()});
}

GroupShard::Outcome<> GroupShard::expire_next(coordinator::Now now) {
    if (next_clean_up_ <= now.monotonic) {
        next_clean_up_ = now.monotonic + config_.offsets_retention_check_interval;
        return clean_up(now);
    }
    if (classic_.next_deadline() <= now.monotonic) {
        classic_.expire_next(now);
        return classic_outcome(std::monostate());
    }
    auto expired = modern_.expire_next(now);
    return modern_outcome(
        expired.response.group,
        Outcome<>{.records = std::move(expired.records), .then = std::move(expired.then)},
        expired.response.reason);
}

// --- Describes, lists and deletes groups for GroupShard.

wire::DescribeGroupsResponse::Group GroupShard::describe(const std::string& id) const {
    wire::DescribeGroupsResponse::Group described{.group_id = id};
    const ClassicGroup* group = classic_.find(id);
    if (!group) {
        described.error_code = ErrorCode::kGroupIdNotFound;
        described.error_message = "Group " + id + " not found.";
        described.group_state = "Dead";
        return described;
    }
    // Between two generations, the protocol and the subscriptions are not final.
    const bool is_stable = group->state() == ClassicState::kStable;
    const std::string protocol = is_stable ? group->protocol_name().value_or("") : "";
    described.group_state = to_string(group->state());
    described.protocol_type = group->protocol_type().value_or("");
    described.protocol_data = protocol;
    for (const auto& [member_id, member] : group->members()) {
        described.members.push_back(
            {.member_id = member_id,
             .group_instance_id = member.instance_id,
             .client_id = member.client_id,
             .client_host = member.client_host,
             .member_metadata = is_stable ? member.metadata(protocol) : wire::Bytes(),
             .member_assignment = member.assignment});
    }
    return described;
}

namespace {

/// Returns true if the filter of ListGroups is empty or contains the name, ignoring case.
bool passes(const std::vector<std::string>& filter, std::string_view name) {
    const auto same_letter = [](char a, char b) {
        return std::tolower(static_cast<unsigned char>(a)) ==
               std::tolower(static_cast<unsigned char>(b));
    };
    return filter.empty() || std::ranges::any_of(filter, [&](const std::string& each) {
               return std::ranges::equal(each, name, same_letter);
           });
}

}  // namespace

std::vector<wire::ListGroupsResponse::Group> GroupShard::list(
    const wire::ListGroupsRequest& request) const {
    std::vector<wire::ListGroupsResponse::Group> listed;
    const auto add = [&](const std::string& id, std::string_view state, std::string_view type,
                         std::string protocol_type) {
        if (!passes(request.types_filter, type) || !passes(request.states_filter, state)) return;
        listed.push_back({.group_id = id,
                          .protocol_type = std::move(protocol_type),
                          .group_state = std::string(state),
                          .group_type = std::string(type)});
    };
    for (const auto& [id, group] : classic_.groups()) {
        add(id, to_string(group.state()), "classic", group.protocol_type().value_or(""));
    }
    for (const auto& [id, group] : modern_.groups()) {
        add(id, to_string(group->state()), "consumer", "consumer");
    }
    return listed;
}

GroupShard::Outcome<ErrorCode> GroupShard::delete_group(const std::string& id) const {
    const ClassicGroup* classic = classic_.find(id);
    const ConsumerGroup* modern = modern_.find(id);
    if (!classic && !modern) return {.response = ErrorCode::kGroupIdNotFound};
    const bool is_empty =
        classic ? classic->state() == ClassicState::kEmpty : modern->members().empty();
    if (!is_empty) return {.response = ErrorCode::kNonEmptyGroup};
    Outcome<ErrorCode> outcome;
    delete_offsets_of(id, [](const auto&, const auto&) { return true; }, outcome.records);
    if (classic) {
        outcome.records.push_back(coordinator::tombstone(wire::GroupMetadataKey{id}));
    } else {
        std::ranges::move(modern_.erase(id), std::back_inserter(outcome.records));
    }
    return with_removal_events(std::move(outcome), OffsetRemoval::kDeleted);
}

}  // namespace assize::model::group
