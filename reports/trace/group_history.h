#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The history of the consumer groups in a log. It has each group's generations and rebalances, and
/// each consumer's partitions.
/// Units: positions are event indexes. Ranges are half-open. A range that never ended has
/// log.size() as its end.
/// Invariant: the periods of a group are sorted and do not overlap. The same is true for the
/// holdings of a process.
/// Requires: the log is complete, and outlives this object.
class GroupHistory {
public:
    enum class Phase : std::uint8_t {
        kStable,     // All members have received their assignments.
        kRebalance,  // Members are joining, or are waiting for their assignments.
        kEmpty,      // There are no members.
        /// The coordinator died or resigned, and no other broker has loaded the group.
        kNoCoordinator,
    };
    struct Period {
        std::string_view group;
        std::size_t from;
        std::size_t to;
        Phase phase;
        std::int64_t generation;  // The generation at the start of the period.
    };
    /// The partitions that a consumer believes it owns during a range of events. A consumer that
    /// was paused may still believe that it owns partitions that the group has reassigned.
    struct Holding {
        std::string_view process;
        std::size_t from;
        std::size_t to;
        /// The sorted partition names, such as "orders-0". Never empty.
        std::vector<std::string> partitions;
    };

    explicit GroupHistory(const EventLog& log);

    const std::vector<Period>& periods() const { return periods_; }
    const std::vector<Holding>& holdings() const { return holdings_; }
    /// Returns the group that a process is a member of, or an empty string.
    std::string_view group_of(std::string_view process) const;

private:
    void take(std::size_t index);
    void on_state(std::size_t index);
    void on_coordinator(std::size_t index, bool loaded);
    void on_served(std::string_view group, std::size_t index);
    void on_death(std::size_t index);
    void on_partition(std::size_t index, bool assigned);
    void begin(std::string_view group, std::size_t index, Phase phase, std::int64_t generation);
    void hold(std::string_view process, std::size_t index, std::vector<std::string> partitions);
    void finish();

    const EventLog& log_;
    std::vector<Period> periods_;
    std::vector<Holding> holdings_;
    /// Maps each group to the index of its current entry in `periods_`.
    std::map<std::string_view, std::size_t> open_periods_;
    /// Maps each consumer process to the index of its current entry in `holdings_`.
    std::map<std::string_view, std::size_t> open_holdings_;
    /// Maps each group to its coordinator process.
    std::map<std::string_view, std::string_view> coordinators_;
    std::map<std::string_view, std::string_view> members_;  // Maps each process to its group.
};

/// Formats a list of partitions compactly, such as "orders-0..3 payments-1".
/// Requires: the partitions are sorted.
std::string partitions_in_words(const std::vector<std::string>& partitions);

}  // namespace assize::reports
