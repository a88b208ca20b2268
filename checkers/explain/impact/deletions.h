#pragma once

#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the committed records that were deleted before anybody had read them, by limit. Records
/// that compaction removed do not count: a later one has their key.
std::vector<DeletedUnread> find_deleted_unread(const state::Ledger& ledger);

/// Returns the records that retention deleted before a consumer group came to them, by group.
std::vector<ImpactTotal> find_expired(const std::vector<GroupDelivery::Part>& parts);

}  // namespace assize::checkers
