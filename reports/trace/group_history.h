#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The consumer groups of a log over time: their generations and rebalances, and the partitions of
/// each consumer.
/// Units: places in the log. Intervals are half-open; the end of one that lasts is log.size().
/// Invariant: the periods of a group neither overlap nor are out of order, nor are the holdings of
/// a process. Requires: the log is complete, and outlives it.
class GroupHistory {
public:
    enum class Phase : std::uint8_t {
        kStable,         // All members have the partitions of the generation.
        kRebalance,      // Members join, or wait for their partitions.
        kEmpty,          // There are no members.
        kNoCoordinator,  // The coordinator died or resigned, and no other has loaded the group.
    };
    struct Period {
        std::string_view group;
        std::size_t from;
        std::size_t to;
        Phase phase;
        std::int64_t generation;  // At the begin.
    };
    /// Partitions that a consumer reads for its group, as far as the consumer knows: one that was
    /// paused may still believe to have what its group gave to another.
    struct Holding {
        std::string_view process;
        std::size_t from;
        std::size_t to;
        std::vector<std::string> partitions;  // Sorted: "orders-0". Never empty.
    };

    explicit GroupHistory(const EventLog& log);

    const std::vector<Period>& periods() const { return periods_; }
    const std::vector<Holding>& holdings() const { return holdings_; }
    /// Returns the group that a process is a member of; empty if none.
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
    std::map<std::string_view, std::size_t> open_periods_;   // By group: which of `periods_`.
    std::map<std::string_view, std::size_t> open_holdings_;  // By process: which of `holdings_`.
    std::map<std::string_view, std::string_view> coordinators_;  // Processes, by group.
    std::map<std::string_view, std::string_view> members_;       // Groups, by process.
};

/// Returns partitions in few words: "orders-0..3 payments-1". Requires: they are sorted.
std::string partitions_in_words(const std::vector<std::string>& partitions);

}  // namespace assize::reports
