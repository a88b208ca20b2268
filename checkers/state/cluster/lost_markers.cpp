#include "checkers/state/cluster/lost_markers.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "checkers/core/checker_assert.h"

namespace assize::checkers::state {

LostMarkers find_lost_markers(std::span<const WrittenBatch> written) {
    using ByOffset = std::map<std::int64_t, LostEnds>;
    std::map<std::pair<std::uint32_t, std::int64_t>, ByOffset> later;  // By partition and producer.
    LostMarkers found(written.size());
    for (std::size_t number = written.size(); number-- > 0;) {
        const WrittenBatch& batch = written[number];
        CHECKER_ASSERT(number == 0 || written[number - 1].written <= batch.written,
                       "batches are in the order of time");
        if (batch.part == TransactionPart::kNone) continue;
        ByOffset& lost = later[{batch.partition, batch.producer_id}];
        // A marker applies only to batches at lower offsets. The order in time is not enough,
        // because a replaced leader may write a marker late.
        const auto above = lost.upper_bound(batch.base);
        if (batch.is_marker() && (batch.survives || batch.committed != kNoEvent)) {
            lost.erase(above, lost.end());
            if (batch.survives) continue;
            LostEnds& ends = lost[batch.base];
            (batch.part == TransactionPart::kCommitMarker ? ends.commit : ends.abort) = true;
        } else if (batch.survives) {
            for (auto each = above; each != lost.end(); ++each) {
                found[number].commit |= each->second.commit;
                found[number].abort |= each->second.abort;
            }
        }
    }
    return found;
}

}  // namespace assize::checkers::state
