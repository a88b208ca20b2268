#include "model/log/producer_snapshots.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace assize::model::log {

std::optional<TxnEntry> learn_producer(ProducerStates& states, const wire::RecordBatchView& batch) {
    const auto completed = states.update(batch);
    if (!completed || completed->outcome != CompletedTxn::Outcome::kAborted) return std::nullopt;
    return TxnEntry{.producer_id = completed->producer_id,
                    .first_offset = completed->first_offset,
                    .last_offset = completed->last_offset,
                    .last_stable_offset = states.last_stable_offset_after(*completed)};
}

std::string ProducerSnapshots::path_of(Offset offset) const {
    return folder_.file(offset_in_file_name(offset) + ".snapshot");
}

DiskResult<void> ProducerSnapshots::take(sim::Fiber& fiber, const ProducerStates& states,
                                         Offset offset) {
    const std::vector<std::byte> bytes = states.snapshot();
    TRY(replace_file(fiber, folder_.disk(), path_of(offset), bytes, Durability::kCached));
    offsets_.insert(offset);
    unsynced_.insert(offset);
    return {};
}

DiskResult<void> ProducerSnapshots::sync(sim::Fiber& fiber, Offset offset) {
    while (!unsynced_.empty() && *unsynced_.begin() <= offset) {
        const Offset first = *unsynced_.begin();
        unsynced_.erase(first);
        auto snapshot = folder_.disk().open(fiber, path_of(first), sim::OpenMode::kExisting);
        if (!snapshot && snapshot.error() == sim::DiskError::kNotFound) continue;
        if (!snapshot) return sim::Failure(snapshot.error());
        TRY(snapshot->sync(fiber));
    }
    return {};
}

// --- Deleting ------------------------------------------------------------------------------

DiskResult<void> ProducerSnapshots::remove(sim::Fiber& fiber, Offset offset) {
    if (offsets_.erase(offset) == 0) return {};
    return unlink_if_there(fiber, folder_.disk(), path_of(offset));
}

DiskResult<void> ProducerSnapshots::remove_from(sim::Fiber& fiber, Offset offset) {
    while (!offsets_.empty() && *offsets_.rbegin() >= offset) {
        const Offset last = *offsets_.rbegin();
        TRY(unlink_if_there(fiber, folder_.disk(), path_of(last)));
        offsets_.erase(last);
    }
    return {};
}

DiskResult<void> ProducerSnapshots::remove_below(sim::Fiber& fiber, Offset offset) {
    while (!offsets_.empty() && *offsets_.begin() < offset) {
        TRY(remove(fiber, *offsets_.begin()));
    }
    return {};
}

// Compaction deletes only the snapshots of the segments that it replaces. Another one would have
// transactions whose markers are gone. Source: ProducerStateManager.removeStraySnapshots.
DiskResult<void> ProducerSnapshots::remove_stray(sim::Fiber& fiber, const LogSegments& segments) {
    for (const Offset offset : std::set(offsets_)) {
        const bool is_last = offset == *offsets_.rbegin() && offset > segments.back()->base();
        if (is_last || segments[index_of_segment(segments, offset)]->base() == offset) continue;
        TRY(remove(fiber, offset));
    }
    return {};
}

DiskResult<void> ProducerSnapshots::drop_above(sim::Fiber& fiber, Offset offset) {
    if (offsets_.empty() || *offsets_.rbegin() <= offset) return {};
    TRY(remove_from(fiber, next(offset)));
    return folder_.sync(fiber);
}

// --- Rebuilding ----------------------------------------------------------------------------

// The state of producers comes from the last snapshot, since compaction may have removed batches
// that it covers. But snapshots do not contain completed transactions whose markers are above the
// high watermark: those are learned from the batches since a snapshot below it, or since the first
// batch.
DiskResult<ProducerStates> ProducerSnapshots::rebuild(sim::Fiber& fiber,
                                                      const LogSegments& segments, Bounds bounds) {
    const Offset front = segments.front()->base();
    auto stable = TRY(load(fiber, front, bounds));
    auto last = TRY(load(fiber, front, {.end = bounds.end, .high_watermark = bounds.end}));
    const bool knows_more = last.offset > stable.offset;
    const auto learn = [&](const wire::RecordBatchView& batch) {
        stable.states.update(batch);
        if (knows_more && batch.base_offset() >= last.offset) last.states.update(batch);
    };
    const Part since{std::max(stable.offset, front), bounds.end};
    TRY(replay(fiber, segments, since, learn));
    if (knows_more) last.states.add_unreplicated(stable.states);
    ProducerStates states = std::move(knows_more ? last.states : stable.states);
    states.on_high_watermark(bounds.high_watermark);
    return states;
}

/// Calls `visit` with the batches that begin in a part of the log.
DiskResult<void> ProducerSnapshots::replay(
    sim::Fiber& fiber, const LogSegments& segments, Part part,
    const std::function<void(const wire::RecordBatchView&)>& visit) {
    for (std::size_t i = index_of_segment(segments, part.begin); i < segments.size(); ++i) {
        LogSegment& segment = *segments[i];
        if (segment.base() >= part.end) break;
        auto scanner = segment.scan(
            {.begin = segment.position_before(part.begin), .end = segment.size()}, kRecoveryChunk);
        while (true) {
            const auto batch = TRY(scanner.next(fiber));
            if (!batch || batch->base_offset() >= part.end) break;
            if (batch->base_offset() >= part.begin) visit(*batch);
        }
    }
    return {};
}

/// Returns the last snapshot up to the high watermark. Those below the first segment are of no use:
/// the batches between them and that segment are gone.
std::optional<Offset> ProducerSnapshots::best(Offset front, Bounds bounds) const {
    const auto above = offsets_.upper_bound(std::min(bounds.end, bounds.high_watermark));
    if (above == offsets_.begin() || *std::prev(above) < front) return std::nullopt;
    return *std::prev(above);
}

/// Loads the last of these snapshots that can be read. Returns an empty one of offset 0 if there is
/// none.
DiskResult<ProducerSnapshots::Snapshot> ProducerSnapshots::load(sim::Fiber& fiber, Offset front,
                                                                Bounds bounds) {
    while (const auto offset = best(front, bounds)) {
        const std::string path = path_of(*offset);
        const auto bytes = read_file(fiber, folder_.disk(), path);
        if (!bytes && bytes.error() != sim::DiskError::kNotFound) {
            return sim::Failure(bytes.error());
        }
        if (auto states = bytes ? ProducerStates::from_snapshot(*bytes) : std::nullopt) {
            return Snapshot{.offset = *offset, .states = std::move(*states)};
        }
        offsets_.erase(*offset);
        TRY(unlink_if_there(fiber, folder_.disk(), path));
    }
    return Snapshot{};
}

}  // namespace assize::model::log
