#pragma once

#include "model/events/group.h"
#include "model/group/group_trace.h"
#include "model/group/modern/consumer_group.h"
#include "model/metadata/image.h"

namespace assize::model::group {

/// A group of the new protocol before and after some records were applied. Null: does not exist.
struct GroupChange {
    const ConsumerGroup* before;
    const ConsumerGroup* after;
    MemberRemoval removal = MemberRemoval::kLeft;  // Reason for removed members, if any.
    bool is_loaded = false;  // The records were written by an earlier coordinator.
};

/// Emits the events about a change: added and removed members, new assignments, and the state.
void emit_changes(const GroupChange& change, const metadata::TopicsImage& topics,
                  const GroupTrace& trace);

}  // namespace assize::model::group
