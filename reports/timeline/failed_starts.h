#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// Finds the failed starts of brokers and controllers, so that they do not fill a timeline. There
/// are two cases:
///   - A service manager retries a failed start every half second. A timeline shows all these
///     attempts in one row.
///   - A node is left down when the faults end. The trace then shows that the node starts and dies
///     at the same instant. A timeline omits both events.
class FailedStarts {
public:
    /// Requires: the log is complete, and outlives this object.
    explicit FailedStarts(const EventLog& log);

    /// Returns true if timelines should omit the event. They omit the events of all failed attempts
    /// after the first. They also omit the start of the first attempt if it fails quickly.
    bool is_left_out(std::size_t index) const;
    /// For the event that ends the first failed attempt, returns a remark such as "could not start;
    /// 122 more attempts until 83100.000 ms". Returns an empty string for all other events.
    std::string remark_on(std::size_t index) const;

private:
    /// One lifetime of a process, given by the indexes of its first and last event.
    struct Incarnation {
        std::size_t started;
        std::size_t ended;
        bool was_running = false;
    };
    enum class Kind : std::uint8_t {
        kLife,
        kAttempts,   // The process failed to start one or more times in a row.
        kNoAttempt,  // The process started and died at the same instant.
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
    /// The incarnations of each process in time order. Consecutive failed starts share one entry.
    /// The key is the EventLog::Name of the process.
    std::map<std::uint32_t, std::vector<Series>> series_;
};

}  // namespace assize::reports
