// Describes, lists and deletes groups for GroupShard.

#include <algorithm>
#include <cctype>
#include <iterator>
#include <string_view>
#include <utility>

#include "model/group/group_shard.h"
#include "model/group/group_shard_removals.h"
#include "model/wire/messages/group_metadata_key.h"

namespace assize::model::group {

using wire::ErrorCode;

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
    delete_offsets_of(
        id, [](const auto&, const auto&) { return true; }, outcome.records);
    if (classic) {
        outcome.records.push_back(coordinator::tombstone(wire::GroupMetadataKey{id}));
    } else {
        std::ranges::move(modern_.erase(id), std::back_inserter(outcome.records));
    }
    return with_removal_facts(std::move(outcome), OffsetRemoval::kDeleted);
}

}  // namespace assize::model::group
