#include "checkers/state/cluster/replica_logs.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

const BatchMark* WrittenInEpoch::find(model::Offset base) const {
    const auto found = std::ranges::lower_bound(batches, base, {}, &BatchMark::base);
    return found != batches.end() && found->base == base ? &*found : nullptr;
}

const BatchMark* WrittenInEpoch::find_around(model::Offset offset) const {
    const auto behind = std::ranges::upper_bound(batches, offset, {}, &BatchMark::base);
    if (behind == batches.begin()) return nullptr;
    const BatchMark& last = *std::prev(behind);
    return offset < last.end() ? &last : nullptr;
}

void ReplicaShadow::move_log_start(model::Offset to) {
    if (to >= log_start) {
        deleted.append_from(runs, log_start.value(), to.value());
        runs.cut_begin(to.value());
    } else {
        EpochRuns restored;
        restored.append_from(deleted, to.value(), std::min(log_start, end).value());
        restored.append_from(runs, log_start.value(), end.value());
        runs = std::move(restored);
    }
    log_start = to;
}

model::Offset ReplicaShadow::end_of_records_below(model::Offset limit) const {
    for (auto gap = gaps.rbegin(); gap != gaps.rend(); ++gap) {
        if (gap->begin < limit && limit <= gap->end) limit = gap->begin;
    }
    return limit;
}

std::optional<model::LeaderEpoch> ReplicaShadow::last_epoch(const RemovedOffsets& removed) const {
    if (runs.empty()) return std::nullopt;
    if (!removed.contains(runs.end() - 1)) return model::LeaderEpoch(runs.last_epoch());
    return epoch_at(end_of_records_below(model::Offset(runs.end())) - model::RecordCount(1));
}

const EpochRuns* PartitionShadow::runs_before_cleaning(model::Offset begin,
                                                       model::Offset end) const {
    for (const auto& [broker, replica] : replicas) {
        if (replica.cleaned_end >= end && replica.log_start <= begin) return &replica.runs;
    }
    return nullptr;
}

}  // namespace assize::checkers
