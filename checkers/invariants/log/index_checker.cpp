#include "checkers/invariants/log/index_checker.h"

#include <fmt/format.h>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void IndexChecker::on_event(const Events& event) {
    with_partition<BatchAppended, IndexEntriesAdded, SegmentIndexed, TimestampLookedUp, LogCreated,
                   LogLoaded, LogTruncated, LogTruncationFlushed, LogRestarted, SegmentRolled,
                   SegmentDeleted, LogCleaned, LogSetAside>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            on(payload, ReplicaRef(partition, BrokerId(payload.broker)));
        });
}

IndexChecker::Log* IndexChecker::find(const ReplicaRef& replica_ref) {
    return sim::lookup(logs_, replica_ref.key);
}

std::optional<std::int64_t> IndexChecker::offset_at(const ReplicaKey& replica, std::int64_t segment,
                                                    std::int64_t position) const {
    const auto found = logs_.find(replica);
    if (found == logs_.end()) return std::nullopt;
    return found->second.files.offset_at(segment, position);
}

std::optional<LogFiles::Sum> IndexChecker::sum(const ReplicaKey& replica,
                                               const LogFiles::Range& range) const {
    const auto log = logs_.find(replica);
    return log == logs_.end() ? std::nullopt : log->second.files.sum(range);
}

bool IndexChecker::is_judged(const ReplicaRef& replica_ref) const {
    return !processes_.node(replica_ref.broker).disk_erred_at;
}

void IndexChecker::violate(const ReplicaRef& replica_ref, std::string_view what,
                           const WrongMark& wrong) {
    violations_.add(Invariant::kIndexMatchesLog,
                    about_replica(replica_ref.partition.label, replica_ref.broker),
                    fmt::format("{}: {}", what, wrong.expected), wrong.observed,
                    {replica_ref.replica ? replica_ref.replica->appended_at : sim::EventId(0)});
}

// --- Content of the files ------------------------------------------------------------------

void IndexChecker::on(const LogCreated& event, const ReplicaRef& replica_ref) {
    logs_.insert_or_assign(replica_ref.key, Log{.files = LogFiles(event.log_start)});
}

void IndexChecker::on(const LogSetAside&, const ReplicaRef& replica_ref) {
    logs_.erase(replica_ref.key);
}

void IndexChecker::on(const BatchAppended& event, const ReplicaRef& replica_ref) {
    const auto found =
        logs_.try_emplace(replica_ref.key, Log{.files = LogFiles::unknown_below(event.base)}).first;
    Log& log = found->second;
    log.taken.reset();
    log.is_loading = false;
    log.files.append({.base = event.base,
                      .end = event.end,
                      .max_timestamp_ms = event.max_timestamp_ms,
                      .bytes = static_cast<std::int32_t>(event.bytes)});
}

void IndexChecker::on(const SegmentRolled& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    log->is_loading = false;
    log->files.roll(event.base);
    log->last_indexed = log->last_timestamp = -1;
}

void IndexChecker::on(const SegmentDeleted& event, const ReplicaRef& replica_ref) {
    if (Log* const log = find(replica_ref)) log->files.forget(event.end);
}

void IndexChecker::on(const LogCleaned& event, const ReplicaRef& replica_ref) {
    if (Log* const log = find(replica_ref)) log->files.compact(event.base, event.end);
}

void IndexChecker::on(const LogTruncated& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    const std::int64_t known_from = log->files.known_from();
    log->taken = Taken{.batches = log->files.cut(event.to), .known_from = known_from};
    log->is_loading = false;
    log->last_indexed = log->last_timestamp = -1;  // SegmentIndexed reports the new values.
}

void IndexChecker::on(const LogTruncationFlushed&, const ReplicaRef& replica_ref) {
    if (Log* const log = find(replica_ref)) log->taken.reset();
}

void IndexChecker::on(const LogRestarted& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    Log anew{.files = LogFiles(event.at)};
    const std::int64_t known_from = log->files.known_from();
    anew.taken = Taken{.batches = log->files.cut(0), .known_from = known_from};
    *log = std::move(anew);
}

void IndexChecker::on(const LogLoaded& event, const ReplicaRef& replica_ref) {
    const auto found =
        logs_.try_emplace(replica_ref.key, Log{.files = LogFiles::unknown_below(event.log_end)})
            .first;
    Log& log = found->second;
    if (log.taken) log.files.restore_batches(log.taken->batches, log.taken->known_from);
    log.taken.reset();
    log.files.reload(event.log_end);
    log.is_loading = true;
    log.last_indexed = log.last_timestamp = -1;
}

// --- Content of the indexes ----------------------------------------------------------------

void IndexChecker::on(const IndexEntriesAdded& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log || !log->files.active() || !is_judged(replica_ref)) return;
    if (*log->files.active() != event.segment) {
        return violate(replica_ref, "an entry for the last segment",
                       {fmt::format("segment {}", *log->files.active()),
                        fmt::format("segment {}", event.segment)});
    }
    const auto check = [&](std::string_view index, const auto& mark, std::int64_t& last) {
        if (const auto wrong = log->files.check(mark)) violate(replica_ref, index, *wrong);
        if (mark.last_offset <= last) {
            violate(replica_ref, index,
                    {fmt::format("an offset beyond {}", last), std::to_string(mark.last_offset)});
        }
        last = mark.last_offset;
    };
    if (event.last_offset && event.position) {
        check("in its offset index", OffsetMark{*event.last_offset, *event.position},
              log->last_indexed);
    }
    if (event.largest_timestamp_ms && event.timestamp_offset) {
        check("in its time index", TimeMark{*event.largest_timestamp_ms, *event.timestamp_offset},
              log->last_timestamp);
    }
}

void IndexChecker::on(const SegmentIndexed& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log) return;
    if (log->is_loading) log->files.begin_segment(event.segment);
    std::vector<OffsetMark> offsets;
    for (std::size_t i = 0; i < event.last_offsets.size() && i < event.positions.size(); ++i) {
        offsets.push_back({event.last_offsets[i], event.positions[i]});
    }
    std::vector<TimeMark> times;
    const std::size_t timestamps = event.largest_timestamps_ms.size();
    for (std::size_t i = 0; i < timestamps && i < event.timestamp_offsets.size(); ++i) {
        times.push_back({event.largest_timestamps_ms[i], event.timestamp_offsets[i]});
    }
    log->last_indexed = offsets.empty() ? -1 : offsets.back().last_offset;
    log->last_timestamp = times.empty() ? -1 : times.back().last_offset;
    if (!is_judged(replica_ref)) return;
    if (const auto wrong = log->files.check(event.segment, offsets, times)) {
        violate(replica_ref, fmt::format("in the indexes of segment {}", event.segment), *wrong);
    }
}

void IndexChecker::on(const TimestampLookedUp& event, const ReplicaRef& replica_ref) {
    Log* const log = find(replica_ref);
    if (!log || !is_judged(replica_ref) || log->files.known_from() > event.log_start) return;
    // The log start offset may have moved while the broker was searching. If it did, the checks
    // below are less strict.
    const bool moved =
        replica_ref.replica && replica_ref.replica->log_start != Offset(event.log_start);
    // Expect a result only from the first segment that has a matching timestamp. Kafka does not try
    // the next segment, even if all matches in the first segment are below the log start offset.
    const auto segment = log->files.segment_with_time(event.timestamp_ms);
    const LogFiles::Batch* first =
        segment ? log->files.find_time(event.timestamp_ms, event.log_start, *segment) : nullptr;
    const LogFiles::Batch* found = event.found ? log->files.batch_with(*event.found) : nullptr;
    const bool is_missed = !moved && first && first->base < event.log_end &&
                           (!event.found || *event.found >= first->end);
    const bool is_beyond = !moved && segment && event.found && *event.found >= segment->end;
    const bool is_wrong = event.found && (!found || is_beyond || *event.found < event.log_start ||
                                          found->max_timestamp_ms < event.timestamp_ms);
    if (!is_missed && !is_wrong) return;
    violate(replica_ref, fmt::format("by timestamp {}", event.timestamp_ms),
            {first ? fmt::format("a record of [{}, {})", first->base, first->end) : "nothing",
             event.found ? fmt::format("record {}", *event.found) : "nothing"});
}

}  // namespace assize::checkers
