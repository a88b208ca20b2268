#pragma once

#include <optional>
#include <vector>

#include "model/client/consumer/membership.h"
#include "model/client/coordinator.h"
#include "model/client/offsets.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::client {

struct OffsetFetchQuery {
    std::optional<std::vector<TopicPartition>> partitions;  // None: all with an offset.
    StableOffsets require_stable;
    MemberIdentity member = {};  // Only for members of the protocol `consumer`.
};

/// Requests committed offsets from a group's coordinator, without retries.
/// Requires: the query lists partitions if the offsets are in ZooKeeper.
/// Fails: like Coordinator::call(); the first error in the response, such as
/// UNSTABLE_OFFSET_COMMIT.
sim::Result<FetchedOffsets, wire::ErrorCode> fetch_offsets(
    sim::Fiber& fiber, Coordinator& coordinator, const OffsetFetchQuery& question,
    sim::Deadline deadline = sim::Deadline::never());

}  // namespace assize::model::client
