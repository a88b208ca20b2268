#include "checkers/state/cluster/replica_logs.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

const BatchMark* WrittenInEpoch::find(std::int64_t base) const {
    const auto found = std::ranges::lower_bound(batches, base, {}, &BatchMark::base);
    return found != batches.end() && found->base == base ? &*found : nullptr;
}

const BatchMark* WrittenInEpoch::find_around(std::int64_t offset) const {
    const auto behind = std::ranges::upper_bound(batches, offset, {}, &BatchMark::base);
    if (behind == batches.begin()) return nullptr;
    const BatchMark& last = *std::prev(behind);
    return offset < last.end() ? &last : nullptr;
}

void ReplicaShadow::move_log_start(std::int64_t to) {
    if (to >= log_start) {
        deleted.append_from(runs, log_start, to);
        runs.cut_begin(to);
    } else {
        EpochRuns restored;
        restored.append_from(deleted, to, std::min(log_start, end));
        restored.append_from(runs, log_start, end);
        runs = std::move(restored);
    }
    log_start = to;
}

std::int64_t ReplicaShadow::end_of_records_below(std::int64_t limit) const {
    for (auto gap = gaps.rbegin(); gap != gaps.rend(); ++gap) {
        if (gap->begin < limit && limit <= gap->end) limit = gap->begin;
    }
    return limit;
}

std::optional<std::int32_t> ReplicaShadow::last_epoch(const RemovedOffsets& removed) const {
    if (runs.empty()) return std::nullopt;
    if (!removed.contains(runs.end() - 1)) return runs.last_epoch();
    return runs.epoch_at(end_of_records_below(runs.end()) - 1);
}

const EpochRuns* PartitionShadow::runs_before_cleaning(std::int64_t begin, std::int64_t end) const {
    for (const auto& [broker, replica] : replicas) {
        if (replica.cleaned_end >= end && replica.log_start <= begin) return &replica.runs;
    }
    return nullptr;
}

}  // namespace assize::checkers
