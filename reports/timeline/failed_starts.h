#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The starts of brokers and controllers that failed. A service manager tries again every half
/// second: a timeline has one row for all of these attempts. A node that healing leaves out starts
/// and dies in the same instant: a timeline has no row for that.
class FailedStarts {
public:
    /// Requires: the log is complete, and outlives this.
    explicit FailedStarts(const EventLog& log);

    /// Returns true if a timeline leaves out the event: it belongs to a repeated attempt, or it
    /// says that a process is up, which fails right after.
    bool is_left_out(std::size_t index) const;
    /// Returns the remark on the end of the first attempt: "could not start; 122 more attempts
    /// until 83100.000 ms". Empty for all other events.
    std::string remark_on(std::size_t index) const;

private:
    /// One incarnation of a process, by its first and last event in the log.
    struct Incarnation {
        std::size_t started;
        std::size_t ended;
        bool was_running = false;
    };
    enum class Kind : std::uint8_t {
        kLife,
        kAttempts,   // Failed starts, one after another.
        kNoAttempt,  // It started and died in the same instant.
    };
    struct Series {
        Kind kind;
        Incarnation first;
        Incarnation last;
        std::int64_t attempts = 1;
    };

    void end_incarnation(std::uint32_t process, const Incarnation& incarnation);
    const Series* series_at(std::size_t index) const;
    bool is_end_without_effect(std::size_t index) const;

    const EventLog& log_;
    std::map<std::uint32_t, std::vector<Series>> series_;  // By the Name of the process, in order.
};

}  // namespace assize::reports
