#include "checkers/invariants/log/retention_checker.h"

#include <fmt/format.h>

#include <cstdlib>
#include <limits>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

std::int64_t true_wall_ms(sim::Instant at) {
    // The wall clock time at the start of a run, which is 2026-01-01T00:00:00Z.
    constexpr std::int64_t kWallMsAtStart = 1'767'225'600'000;
    return kWallMsAtStart + sim::whole_ms(at.since_origin());
}

std::string age_in_words(std::int64_t ms) {
    constexpr std::int64_t kDay = 86'400'000;
    if (ms >= 2 * kDay) return fmt::format("{} days", ms / kDay);
    if (ms >= 10'000) return fmt::format("{} s", ms / 1000);
    return fmt::format("{} ms", ms);
}

namespace {

std::string clock_in_words(std::int32_t broker, std::int64_t ahead_ms) {
    return fmt::format("the wall clock of broker {} was {} {}", broker,
                       age_in_words(std::abs(ahead_ms)), ahead_ms < 0 ? "behind" : "ahead");
}

}  // namespace

std::string_view to_string(Deletion::Limit limit) {
    switch (limit) {
        case Deletion::Limit::kTime: return "retention.ms";
        case Deletion::Limit::kSize: return "retention.bytes";
        case Deletion::Limit::kRequest: return "DeleteRecords";
    }
    return "?";
}

void RetentionChecker::on_event(const Events& event) {
    if (const auto* deleted = event.as<TopicDeleted>()) {
        std::erase_if(deletions_,
                      [&](const auto& entry) { return topic_of(entry.first) == deleted->topic; });
        return;
    }
    with_partition<SegmentDeleted, LogStartMoved>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            on(payload, ReplicaLocation(partition, BrokerId(payload.broker)), event.at);
        });
}

const std::vector<Deletion>& RetentionChecker::of(std::string_view partition) const {
    return sim::value_or_empty(deletions_, partition);
}

void RetentionChecker::violate(const ReplicaLocation& replica_ref, std::string expected,
                               std::string observed) {
    violations_.add(Invariant::kRetentionDeletesOnlyDue,
                    about_replica(replica_ref.partition.label, replica_ref.broker),
                    std::move(expected), std::move(observed),
                    {replica_ref.replica ? replica_ref.replica->appended_at : sim::EventId(0)});
}

// --- Segments ------------------------------------------------------------------------------

void RetentionChecker::on(const SegmentDeleted& event, const ReplicaLocation& replica_ref,
                          sim::Instant at) {
    check_place(event, replica_ref);
    segments_.insert_or_assign(replica_ref.key, judge(event, replica_ref, at));
}

void RetentionChecker::check_place(const SegmentDeleted& event,
                                   const ReplicaLocation& replica_ref) {
    if (!replica_ref.replica) return;
    const ReplicaShadow& replica = *replica_ref.replica;
    const auto report = [&](std::string_view expected, Offset limit) {
        violate(replica_ref, fmt::format("{} {}", expected, limit.value()),
                fmt::format("segment [{}, {})", event.base, event.end));
    };
    const Offset base(event.base), end(event.end);
    if (end > replica.high_watermark)
        report("no deletion above the high watermark", replica.high_watermark);
    // The base offsets of the log's segments. The list is empty if the checker does not know them.
    const auto& segments = replica.segments;
    const bool is_first = segments.empty() || (segments.front() == base &&
                                               (segments.size() == 1 || segments[1] == end));
    if (!is_first) report("the first segment, from", segments.front());
    if (event.reason == RetentionReason::kLogStart && end > replica.log_start)
        report("only segments below the log start", replica.log_start);
}

Deletion RetentionChecker::judge(const SegmentDeleted& event, const ReplicaLocation& replica_ref,
                                 sim::Instant at) {
    const bool by_size = event.reason == RetentionReason::kSize;
    Deletion deletion{.broker = replica_ref.broker.value(),
                      .begin = event.base,
                      .end = event.end,
                      .limit = by_size ? Deletion::Limit::kSize : Deletion::Limit::kTime};
    if (event.reason == RetentionReason::kLogStart || !rule_) return deletion;
    const auto terms = rule_(replica_ref.partition.label, replica_ref.broker.value(), at);
    if (!terms) return deletion;
    if (by_size) {
        check_size(deletion, replica_ref, *terms);
    } else {
        check_age(deletion, replica_ref, *terms, at);
    }
    return deletion;
}

/// Checks the age of a deleted segment. Kafka deletes a segment if its largest timestamp is more
/// than retention.ms behind the broker's wall clock.
void RetentionChecker::check_age(Deletion& deletion, const ReplicaLocation& replica_ref,
                                 const RetentionTerms& terms, sim::Instant at) {
    if (!terms.ms) {
        deletion.is_due = false;
        return violate(replica_ref, "no deletion by time: retention.ms has no limit",
                       fmt::format("[{}, {}) deleted", deletion.begin, deletion.end));
    }
    const auto batches = indexes_.sum(replica_ref.key, {deletion.begin, deletion.end});
    if (!batches || batches->largest_timestamp_ms < 0) return;  // The age is unknown.
    const std::int64_t age_ms = true_wall_ms(at + terms.date_shift) - batches->largest_timestamp_ms;
    // The checker ignores a clock error of less than 1% of the limit.
    deletion.is_due = age_ms >= *terms.ms - *terms.ms / 100;
    if (age_ms + terms.clock_ahead_ms + 1 >= *terms.ms) {
        if (!deletion.is_due) {
            deletion.early_because =
                clock_in_words(replica_ref.broker.value(), terms.clock_ahead_ms);
        }
        return;
    }
    violate(
        replica_ref, fmt::format("records to stay for retention.ms={}", *terms.ms),
        fmt::format("[{}, {}) deleted at an age of {} ms", deletion.begin, deletion.end, age_ms));
}

/// Checks a deletion by size. Kafka deletes a segment if the remaining segments still contain at
/// least retention.bytes.
void RetentionChecker::check_size(Deletion& deletion, const ReplicaLocation& replica_ref,
                                  const RetentionTerms& terms) {
    if (!terms.bytes) {
        deletion.is_due = false;
        return violate(replica_ref, "no deletion by size: retention.bytes has no limit",
                       fmt::format("[{}, {}) deleted", deletion.begin, deletion.end));
    }
    const auto others =
        indexes_.sum(replica_ref.key, {deletion.end, std::numeric_limits<std::int64_t>::max()});
    if (!others || others->bytes >= *terms.bytes) return;
    deletion.is_due = false;
    violate(replica_ref, fmt::format("the last retention.bytes={} to stay", *terms.bytes),
            fmt::format("[{}, {}) deleted, which leaves {} bytes", deletion.begin, deletion.end,
                        others->bytes));
}

// --- Log start offsets ---------------------------------------------------------------------

void RetentionChecker::on(const LogStartMoved& event, const ReplicaLocation& replica_ref,
                          sim::Instant) {
    const bool by_request = event.reason == LogStartReason::kDeleteRecords;
    if (!by_request && event.reason != LogStartReason::kRetention) return;
    Deletion deletion{.broker = replica_ref.broker.value(),
                      .begin = event.from,
                      .end = event.to,
                      .limit = Deletion::Limit::kRequest,
                      .event = violations_.event()};
    if (!by_request) {
        const auto segment = segments_.find(replica_ref.key);
        if (segment != segments_.end() && event.to <= segment->second.end) {
            deletion.limit = segment->second.limit;
            deletion.is_due = segment->second.is_due;
            deletion.early_because = segment->second.early_because;
        } else {
            deletion.limit = Deletion::Limit::kTime;
            deletion.is_due = false;
            violate(replica_ref, "a log start at the end of the segment that retention deleted",
                    fmt::format("a log start at {}", event.to));
        }
    }
    deletions_[replica_ref.partition.label].push_back(std::move(deletion));
}

}  // namespace assize::checkers
