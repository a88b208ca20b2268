#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "model/coordinator/outcome.h"
#include "model/coordinator/record.h"
#include "model/wire/bytes.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/sync_group.h"
#include "sim/id.h"

namespace assize::model::group {

/// A JoinGroup or SyncGroup request that is answered later, often because of another request.
using WaiterId = sim::Id<struct WaiterIdTag, std::uint64_t>;

/// The response to a waiting request. It is sent at once, without waiting for records.
struct WaiterReply {
    WaiterId to;
    std::variant<wire::JoinGroupResponse, wire::SyncGroupResponse> response;
};

/// Next steps after the records of an operation were committed, or could not be.
namespace continuation {

/// A join created the group, and its first record was written.
struct GroupCreated {
    std::string group;
    WaiterId waiter;
};
/// The leader's assignment was received, by member id.
struct AssignmentStored {
    std::string group;
    std::int32_t generation;
    std::map<std::string, wire::Bytes> assignment;
};
/// A static member rejoined with a new member id.
struct StaticMemberReplaced {
    std::string group;
    std::string old_id;
    std::string new_id;
    std::optional<std::string> old_leader;
    std::vector<wire::JoinGroupRequest::Protocol> old_protocols;
    std::int16_t version;  // Of the JoinGroup request.
};

}  // namespace continuation

using Continuation =
    std::variant<std::monostate, continuation::GroupCreated, continuation::AssignmentStored,
                 continuation::StaticMemberReplaced>;

/// The effects of an operation on classic groups, besides its own response. The state of the groups
/// has already changed: the records are for the next coordinator, and are not replayed here.
struct Effects {
    std::vector<coordinator::CoordinatorRecord> records = {};
    std::vector<WaiterReply> replies = {};
    Continuation then = {};
};

using coordinator::WriteResult;

}  // namespace assize::model::group
