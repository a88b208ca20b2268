#include "checkers/ledger/lost_markers.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace assize::checkers::ledger {

LostMarkers find_lost_markers(std::span<const WrittenBatch> written) {
    using ByOffset = std::map<std::int64_t, TransactionPart>;
    std::map<std::pair<std::uint32_t, std::int64_t>, ByOffset> later;  // By partition and producer.
    LostMarkers found(written.size(), TransactionPart::kNone);
    for (std::size_t number = written.size(); number-- > 0;) {
        const WrittenBatch& batch = written[number];
        if (batch.part == TransactionPart::kNone) continue;
        ByOffset& lost = later[{batch.partition, batch.producer_id}];
        // A replaced leader may write a marker late. Its log has only the batches below that.
        const auto above = lost.upper_bound(batch.base);
        if (!batch.survives) {
            if (batch.is_marker() && batch.committed != kNoEvent) lost[batch.base] = batch.part;
        } else if (batch.is_marker()) {
            lost.erase(above, lost.end());
        } else if (above != lost.end()) {
            found[number] = above->second;
        }
    }
    return found;
}

}  // namespace assize::checkers::ledger
