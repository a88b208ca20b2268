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
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// After a change of a setting, the logs of a broker may still use the old value for this long.
inline constexpr sim::Duration kSettingsSettle = sim::Duration::seconds(10);

/// Returns the time of a correct wall clock, in milliseconds since 1970.
std::int64_t true_wall_ms(sim::Instant at);
/// Formats a number of milliseconds in a suitable unit, such as "8 days" or "90 s".
std::string age_in_words(std::int64_t ms);

/// The retention limits that a broker applies to a partition.
struct RetentionTerms {
    /// retention.ms, or std::nullopt if there is no time limit.
    std::optional<std::int64_t> ms = std::nullopt;
    /// retention.bytes, or std::nullopt if there is no size limit.
    std::optional<std::int64_t> bytes = std::nullopt;
    /// The amount by which the broker's wall clock is ahead. Negative if the clock is behind.
    std::int64_t clock_ahead_ms = 0;
    /// The calendar date at which the run starts, as the time since 1 January 2026.
    sim::Duration date_shift = sim::Duration::zero();
    /// The minimum age at which compaction may remove a marker (delete.retention.ms). The value is
    /// zero if that setting was changed, or if any clock was ever wrong.
    sim::Duration marker_age = sim::Duration::zero();
};

/// Records that retention or a DeleteRecords request removed from the log of a replica.
struct Deletion {
    enum class Limit : std::uint8_t { kTime, kSize, kRequest };
    std::int32_t broker;
    std::int64_t begin;  // The old log start offset.
    std::int64_t end;    // The new log start offset.
    Limit limit;
    /// True if the deletion was due according to the true time, rather than the broker's clock.
    bool is_due = true;
    /// Describes the wrong clock that made the broker delete the records too early. The string is
    /// empty if the deletion was not early, or if no wrong clock explains it.
    std::string early_because = {};
    sim::EventId event{0};
};
/// Returns the name that users see: "retention.ms", "retention.bytes" or "DeleteRecords".
std::string_view to_string(Deletion::Limit limit);

/// Checks that retention deletes only whole segments from the start of a log. The deleted records
/// must be committed, and must exceed the topic's limits. The checker computes the age of records
/// from their timestamps and the true time, and does not rely on the broker.
///
/// A broker with a wrong wall clock deletes the records that are due according to that clock, as
/// it does in Kafka. Such a deletion is not a violation, but the checker records it as early.
class RetentionChecker {
public:
    using Events = EventOf<model::TopicDeleted, model::SegmentDeleted, model::LogStartMoved>;

    /// Requires: The arguments outlive this object.
    RetentionChecker(PartitionHistory& shadows, const IndexChecker& indexes, Violations& violations)
        : shadows_(shadows), indexes_(indexes), violations_(violations) {}

    /// Requires: The ReplicaShadows and the IndexChecker have not been updated for this event yet.
    void on_event(const Events& event);

    /// A function that returns a broker's limits for a partition, such as "orders-0". It returns
    /// std::nullopt if the limits are unknown.
    using Rule = std::function<std::optional<RetentionTerms>(std::string_view partition,
                                                             std::int32_t broker, sim::Instant at)>;
    /// Sets the function that provides the retention limits. Without such a function, no deletion
    /// counts as too early.
    void set_rule(Rule rule) { rule_ = std::move(rule); }
    std::optional<RetentionTerms> terms(std::string_view partition, std::int32_t broker,
                                        sim::Instant at) const {
        return rule_ ? rule_(partition, broker, at) : std::nullopt;
    }

    /// Returns the largest error that the wall clock of any node has had so far.
    std::function<std::int64_t()> largest_clock_error_ms = [] { return std::int64_t{0}; };

    /// Returns the deletions in all logs of a partition, oldest first. The result is empty if the
    /// topic was deleted.
    const std::vector<Deletion>& of(std::string_view partition) const;

private:
    void on(const model::SegmentDeleted& event, const ReplicaLocation& replica_ref,
            sim::Instant at);
    void on(const model::LogStartMoved& event, const ReplicaLocation& replica_ref, sim::Instant at);
    void check_place(const model::SegmentDeleted& event, const ReplicaLocation& replica_ref);
    Deletion judge(const model::SegmentDeleted& event, const ReplicaLocation& replica_ref,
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
