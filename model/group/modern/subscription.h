#pragma once

#include <string>

#include "model/group/modern/group_changes.h"
#include "model/group/request_origin.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "sim/result.h"

namespace assize::model::group {

/// The changes that a heartbeat made to the subscription of a member.
struct SubscriptionChange {
    bool is_changed;
    /// True if the group needs a new assignment at once. A new regular expression has to be
    /// resolved first.
    bool needs_assignment;
};

/// Checks a heartbeat independently of the group.
/// Codes: kInvalidRequest, kUnsupportedAssignor.
wire::ErrorCode check_request(const wire::ConsumerGroupHeartbeatRequest& request,
                              std::int16_t version);

/// Accepts a heartbeat of a member that joins, or that has its current epoch. A static member that
/// returns replaces the one that left with its instance id.
/// Codes: kUnknownMemberId, kFencedMemberEpoch, kUnreleasedInstanceId, kFencedInstanceId.
wire::ErrorCode admit(GroupDraft& draft, const wire::ConsumerGroupHeartbeatRequest& request,
                      const std::string& member);

/// Returns the metadata of the member; empty for a new one.
wire::ConsumerGroupMemberMetadataValue metadata_of(const ConsumerGroup& group,
                                                   const std::string& member);
/// Stores the metadata of a member if it changed.
/// Fails: kInvalidRegularExpression.
sim::Result<SubscriptionChange, wire::ErrorCode> store_metadata(
    GroupDraft& draft, const std::string& member,
    const wire::ConsumerGroupMemberMetadataValue& metadata);
/// Stores the fields of a heartbeat. Fields that it omits stay unchanged.
/// Fails: kInvalidRegularExpression.
sim::Result<SubscriptionChange, wire::ErrorCode> update_subscription(
    GroupDraft& draft, const wire::ConsumerGroupHeartbeatRequest& request,
    const std::string& member, const RequestOrigin& origin);

/// Erases a member that leaves, or keeps the place of a static one that will return.
/// Codes: kUnknownMemberId, kFencedInstanceId.
wire::ErrorCode leave(GroupDraft& draft, const wire::ConsumerGroupHeartbeatRequest& request);

}  // namespace assize::model::group
