#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/log/index_checker.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The retention limits of a broker for a partition.
struct RetentionTerms {
    std::optional<std::int64_t> ms = std::nullopt;     // retention.ms; unset: no limit.
    std::optional<std::int64_t> bytes = std::nullopt;  // retention.bytes; unset: no limit.
    std::int64_t clock_ahead_ms = 0;  // Of the broker's wall clock; negative if it is behind.
    sim::Duration date_shift = sim::Duration::zero();  // As in RunConfig.
    /// The least age of a marker that compaction removes: delete.retention.ms. Zero if that was
    /// changed, or if a clock was ever wrong.
    sim::Duration marker_age = sim::Duration::zero();
};

/// Records that retention or a DeleteRecords request removed from the log of a replica.
struct Deletion {
    enum class Limit : std::uint8_t { kTime, kSize, kRequest };
    std::int32_t broker;
    std::int64_t begin;  // The old log start offset.
    std::int64_t end;    // The new log start offset.
    Limit limit;
    /// True if the limit requires the deletion according to the true time.
    bool is_due = true;
    /// The clock that caused an early deletion. Empty if it was due, or if no clock explains it.
    std::string early_because = {};
    sim::EventId event{0};
};
/// Returns the name for users: "retention.ms", "retention.bytes" or "DeleteRecords".
std::string_view to_string(Deletion::Limit limit);

/// Checks that retention deletes whole segments from the front of a log, only committed records,
/// and only those beyond the limits of the topic. The age of records is determined by their
/// timestamps and the true time, never by the broker.
///
/// A broker with a wrong wall clock, as in Kafka, deletes records that are due according to that
/// clock. This violates no invariant, but the deletion is recorded as early.
class RetentionChecker {
public:
    using Events = EventOf<model::TopicDeleted, model::SegmentDeleted, model::LogStartMoved>;

    /// Requires: the arguments outlive this object.
    RetentionChecker(PartitionHistory& shadows, const IndexChecker& indexes, Violations& violations)
        : shadows_(shadows), indexes_(indexes), violations_(violations) {}

    /// Requires: called before the shadows and the index checker are updated for this event.
    void on_event(const Events& event);

    /// Returns the limits of a broker for a partition such as "orders-0", or nothing if unknown.
    using Rule = std::function<std::optional<RetentionTerms>(std::string_view partition,
                                                             std::int32_t broker, sim::Instant at)>;
    /// Sets the rule. Without one, each deletion is due.
    void set_rule(Rule rule) { rule_ = std::move(rule); }
    std::optional<RetentionTerms> terms(std::string_view partition, std::int32_t broker,
                                        sim::Instant at) const {
        return rule_ ? rule_(partition, broker, at) : std::nullopt;
    }

    /// Returns the deletions in the logs of a partition by time. Empty for a deleted topic.
    const std::vector<Deletion>& of(std::string_view partition) const;

private:
    void on(const model::SegmentDeleted& fact, const ReplicaLocation& replica_ref, sim::Instant at);
    void on(const model::LogStartMoved& fact, const ReplicaLocation& replica_ref, sim::Instant at);
    void check_place(const model::SegmentDeleted& fact, const ReplicaLocation& replica_ref);
    Deletion judge(const model::SegmentDeleted& fact, const ReplicaLocation& replica_ref,
                   sim::Instant at);
    void check_age(Deletion& deletion, const ReplicaLocation& replica_ref,
                   const RetentionTerms& terms, sim::Instant at);
    void check_size(Deletion& deletion, const ReplicaLocation& replica_ref,
                    const RetentionTerms& terms);
    void violate(const ReplicaLocation& replica_ref, std::string expected, std::string observed);

    PartitionHistory& shadows_;
    const IndexChecker& indexes_;
    Violations& violations_;
    Rule rule_;
    std::map<ReplicaKey, Deletion> segments_;  // The last deleted segment of each log.
    std::map<std::string, std::vector<Deletion>, std::less<>> deletions_;  // By partition.
};

}  // namespace assize::checkers
