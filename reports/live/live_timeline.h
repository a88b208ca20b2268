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

#include "model/events.h"
#include "reports/timeline/process_spans.h"
#include "reports/trace/event_log.h"
#include "sim/trace.h"

namespace assize::reports {

/// The timeline of a run in progress. It holds three lists: the latest key events, the spans, and
/// the health of the partitions. A span is the period of a fault, a process state or a leadership.
/// When a list reaches its size limit, its oldest entries are dropped.
/// Units: times are nanoseconds since the start of the run.
class LiveTimeline {
public:
    /// At least this many recent events are kept, and at most twice as many.
    static constexpr std::size_t kEventsKept = 4000;
    static constexpr std::size_t kEndedSpansKept = 500;
    static constexpr std::size_t kHealthsKept = 10'000;

    struct Span {
        std::string lane;  // The name of the process. The string is empty if the span is a fault.
        std::string_view kind;  // "fault", "down", "paused", "leads" or "controller".
        std::string text;
        std::int64_t from;
        std::optional<std::int64_t> to = std::nullopt;
    };
    /// The numbers of unhealthy partitions, valid from the time `from`.
    struct Health {
        std::int64_t from = 0;
        std::int64_t under_replicated = 0;
        std::int64_t offline = 0;
        /// The partitions whose leader is down and has not been replaced yet.
        std::int64_t leader_down = 0;
    };
    /// Identifies a span by its kind (Span::kind) and its owner. The owner is a process name, or
    /// identifies the fault if the kind is "fault".
    using SpanKey = std::pair<std::string_view, std::string>;

    /// Requires: the trace outlives this object.
    explicit LiveTimeline(const sim::Trace& trace) : trace_(trace) {}

    /// Must be called for every key event that OutlineRecorder reports.
    void on_event(const sim::Event& event);

    /// Returns the recent events, except events about internal topics. The log also keeps the first
    /// ProcessStarted event of each host, because these events give the names of nodes and hosts.
    const EventLog& log() const { return log_; }
    const std::deque<Span>& ended_spans() const { return ended_; }
    const std::map<SpanKey, Span>& open_spans() const { return open_; }
    const std::deque<Health>& healths() const { return healths_; }
    /// Returns the latest member id of each process that has joined a consumer group.
    const std::map<std::string, std::string>& member_ids() const { return member_ids_; }

private:
    struct PartitionState {
        std::optional<std::int32_t> leader;
        bool is_under_replicated;
    };

    void on_process(const sim::Event& event);
    void on_partition(const model::PartitionChanged& event);
    /// Returns the entry of `healths_` for the current time, so that the caller can update its
    /// counts.
    Health& present_health();
    /// Counts the partitions that the process leads, and adds the count to Health::leader_down. If
    /// `sign` is -1, subtracts the count instead.
    void count_led_by(const std::string& process, int sign);
    /// Adds a partition to the health counts and to its leader's set of partitions. If `sign` is
    /// -1, removes the partition instead.
    void count(const std::string& name, const PartitionState& state, int sign);
    void open(const SpanKey& key, std::string text);
    void close(const SpanKey& key);
    void forget_old_events();

    const sim::Trace& trace_;
    std::int64_t now_ = 0;
    EventLog log_;
    std::size_t max_log_size_ = 2 * kEventsKept;
    std::map<std::string, ProcessLife> lives_;
    std::map<std::string, std::string> member_ids_;
    std::deque<Span> ended_;
    std::map<SpanKey, Span> open_;
    std::deque<Health> healths_{Health()};
    std::map<std::string, std::map<std::int32_t, PartitionState>> topics_;
    /// Maps each broker id to the partitions that the broker leads, excluding internal topics.
    std::map<std::int32_t, std::set<std::string>> led_;
};

}  // namespace assize::reports
