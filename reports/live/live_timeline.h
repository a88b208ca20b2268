#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "model/facts.h"
#include "reports/trace/event_log.h"
#include "sim/trace.h"

namespace assize::reports {

/// The timeline of a run that goes on: its last key events, the periods of faults, processes and
/// leaders, and the health of its partitions. Each list forgets its oldest entries.
/// Units: nanoseconds since the start of the run.
class LiveTimeline {
public:
    static constexpr std::size_t kEventsKept = 4000;  // At least; at most twice as many.
    static constexpr std::size_t kEndedSpansKept = 500;
    static constexpr std::size_t kHealthsKept = 10'000;

    struct Span {
        std::string lane;       // The name of a process; empty for a fault.
        std::string_view kind;  // "fault", "down", "paused", "leads" or "controller".
        std::string text;
        std::int64_t from;
        std::optional<std::int64_t> to = std::nullopt;
    };
    /// The numbers of impaired partitions, from a time on.
    struct Health {
        std::int64_t from = 0;
        std::int64_t under_replicated = 0;
        std::int64_t offline = 0;
        std::int64_t leader_down = 0;  // The controller has not replaced it yet.
    };
    using SpanKey = std::pair<std::string_view, std::string>;  // Kind, and lane or fault.

    /// Requires: the trace outlives this.
    explicit LiveTimeline(const sim::Trace& trace) : trace_(trace) {}

    /// It must see all key events of the outline (OutlineRecorder).
    void on_event(const sim::Event& event);

    /// Has no events about internal topics. It keeps the first start of a process on each host.
    const EventLog& log() const { return log_; }
    const std::deque<Span>& ended_spans() const { return ended_; }
    const std::map<SpanKey, Span>& open_spans() const { return open_; }
    const std::deque<Health>& healths() const { return healths_; }

private:
    struct PartitionState {
        std::optional<std::int32_t> leader;
        bool is_under_replicated;
    };

    void on_process(const sim::Event& event);
    void on_partition(const model::PartitionChanged& fact);
    /// Returns the health from now on, to change it.
    Health& present_health();
    /// Adds the partitions that a process leads to Health::leader_down, or takes them out.
    void count_led_by(const std::string& process, int sign);
    /// Adds a partition to the health and the leaders, or with `sign` -1 takes it out.
    void count(const std::string& name, const PartitionState& state, int sign);
    void open(const SpanKey& key, std::string text);
    void close(const SpanKey& key);
    void forget_old_events();

    const sim::Trace& trace_;
    std::int64_t now_ = 0;
    EventLog log_;
    std::size_t log_size_most_ = 2 * kEventsKept;
    std::deque<Span> ended_;
    std::map<SpanKey, Span> open_;
    std::deque<Health> healths_{Health()};
    std::map<std::string, std::map<std::int32_t, PartitionState>> topics_;
    std::map<std::int32_t, std::set<std::string>> led_;  // By broker, without internal topics.
};

}  // namespace assize::reports
