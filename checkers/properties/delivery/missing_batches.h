#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// A batch with acknowledged records that the log of its partition's last leader lacks.
struct MissingBatch {
    state::SendRef first;            // The first of those records ...
    state::RecordLocation location;  // ... and its place.
    std::int64_t records;
    /// A broker that has the batch, and may become the leader before it truncates its log. None:
    /// the records are lost.
    std::optional<std::int32_t> kept_by;
};

/// Returns the missing batches of a run that goes on. A follower truncates what its leader lacks
/// before it joins the ISR, so only members of ISR and ELR can bring a batch back; any replica can
/// if the partition is offline, or unclean elections are enabled.
/// Time is linear in the leader epochs and the missing records, not in all records.
/// Source: KIP-101, KIP-966. Departs: an operator can force an unclean election at any time.
std::vector<MissingBatch> find_missing_batches(const RunState& run);

/// Returns true if the run does not show that a record is lost, although the final read did not
/// return it: that read did not reach its offset, and the leader or a replica that can be elected
/// has it. If nodes are not seen, it is enough that the high watermark cannot pass the record.
bool may_survive_unread(state::SendRef send, const RunState& run);

}  // namespace assize::checkers
