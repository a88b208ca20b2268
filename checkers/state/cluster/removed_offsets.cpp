#include "checkers/state/cluster/removed_offsets.h"

#include <algorithm>

namespace assize::checkers {

void RemovedOffsets::add(std::int64_t begin, std::int64_t end) {
    if (begin >= end) return;
    auto range = begins_.lower_bound(begin);
    while (range != begins_.end() && range->second <= end) {
        begin = std::min(begin, range->second);
        end = std::max(end, range->first);
        range = begins_.erase(range);
    }
    begins_.emplace(end, begin);
}

void RemovedOffsets::cut_end(std::int64_t end) {
    const auto range = begins_.upper_bound(end);
    if (range == begins_.end()) return;
    const std::int64_t begin = range->second;
    begins_.erase(range, begins_.end());
    add(begin, end);
}

std::int64_t RemovedOffsets::next_kept(std::int64_t offset) const {
    const auto range = begins_.upper_bound(offset);
    return range != begins_.end() && range->second <= offset ? range->first : offset;
}

std::optional<std::int64_t> RemovedOffsets::first_missing(const EpochRuns& wanted,
                                                          const EpochRuns& log, std::int64_t begin,
                                                          std::int64_t end) const {
    auto missing = wanted.first_missing_in(log, begin, end);
    while (missing && contains(*missing)) {
        missing = wanted.first_missing_in(log, next_kept(*missing), end);
    }
    return missing;
}

}  // namespace assize::checkers
