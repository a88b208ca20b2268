#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A multiset of durations in bounded memory. It is exact up to 4 096 of them. Above that it keeps
/// the 8 highest bits of each, and the exact maximum.
class DurationCounts {
public:
    /// Requires: the duration is not negative.
    void add(sim::Duration duration, std::int64_t times);
    void add(const DurationCounts& other);

    bool empty() const { return count_ == 0; }
    /// Returns the percentiles by nearest rank. Requires: not empty.
    LatencySummary summarize(FaultPeriod period) const;

private:
    void count(sim::Duration duration, std::int64_t times);
    /// Returns the durations in ascending order, each with its count.
    std::vector<std::pair<sim::Duration, std::int64_t>> counts() const;

    std::int64_t count_ = 0;
    sim::Duration worst_ = sim::Duration::zero();
    std::vector<sim::Duration> exact_;  // Empty if there are buckets.
    std::vector<std::int64_t> buckets_;
};

/// Latencies by the period of the faults in which their sends began.
class PeriodLatencies {
public:
    /// Requires: `faults` outlives this, and sees each event first.
    explicit PeriodLatencies(const FaultTimes& faults) : faults_(faults) {}

    /// Must be called when a fault begins or ends.
    void on_fault();
    /// Adds the latency of `sends` records. Requires: `ended` is the present time.
    void add(sim::Instant sent, sim::Instant ended, std::int64_t sends);
    std::vector<LatencySummary> summarize() const;
    /// Returns the latencies of all periods together.
    DurationCounts all() const;

private:
    DurationCounts& of(FaultPeriod period) { return periods_[static_cast<std::size_t>(period)]; }

    const FaultTimes& faults_;
    std::array<DurationCounts, 3> periods_;
};

/// Measures the time from each send to its acknowledgement. Memory is linear in the open sends.
class Latencies {
public:
    using Events =
        EventOf<model::SendInvoked, model::SendEnded, model::FaultBegan, model::FaultEnded>;

    /// Requires: as for PeriodLatencies.
    explicit Latencies(const FaultTimes& faults) : acknowledged_(faults) {}

    void on_event(const Events& event);
    const PeriodLatencies& acknowledged() const { return acknowledged_; }

private:
    /// The times of the sends of a process from its oldest open one on; never() if not open.
    struct OpenSends {
        std::int64_t first = 0;
        std::deque<sim::Instant> times;

        /// Returns the first of the times of `count` sends.
        std::deque<sim::Instant>::iterator of(std::int64_t send, std::int64_t count);
    };

    std::map<sim::ProcessId, OpenSends> open_;
    PeriodLatencies acknowledged_;
};

/// Follows records from producers to readers, for Throughput and the latency from end to end.
/// Real consumers count as one reader, since their groups are not known.
/// Memory does not grow with the records.
class Flow {
public:
    using Events = EventOf<model::SendInvoked, model::SendEnded, model::RecordDelivered,
                           model::RecordProcessed, model::RecordTransformed, model::PhaseBegan,
                           model::FaultBegan, model::FaultEnded>;

    /// Requires: all outlive this, and `faults` sees each event first.
    Flow(const sim::Trace& trace, const RunConfig& setup, const FaultTimes& faults)
        : trace_(trace), setup_(setup), end_to_end_(faults) {}

    void on_event(const Events& event);

    Throughput throughput() const;
    const PeriodLatencies& end_to_end() const { return end_to_end_; }

private:
    template <class T>
    using ByName = std::map<std::string, T, std::less<>>;

    /// The times of those sends of a producer whose numbers are multiples of `step`.
    struct Sample {
        std::uint64_t step = 1;           // A power of two.
        std::vector<sim::Instant> times;  // never() for a number that was not used.

        /// Notes the sends [first, last].
        void add(std::uint64_t first, std::uint64_t last, sim::Instant at);
    };
    /// A number of records, and the time of the last.
    struct Progress {
        std::int64_t records = 0;
        sim::Instant last = sim::Instant::origin();
    };
    struct Reader {
        Progress progress;
        ByName<std::int64_t> next;  // The first new offset, by partition.
    };
    struct Client {
        Reader* reader;  // Null for those of the final check.
        bool is_member;
    };

    const Client& client_of(sim::ProcessId process);
    Reader& reader_of(const ConsumerSetup& consumer);
    template <class Fact>
    void on_read(Reader* reader, const Fact& fact, sim::Instant at);
    std::int64_t largest_lag();
    double per_second(const Progress& progress) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    sim::Instant first_send_ = sim::Instant::never();
    Progress acknowledged_;
    ByName<std::int64_t> ends_;  // After the last acknowledged record, by partition.
    ByName<Sample> samples_;     // By producer.
    ByName<Reader> readers_;
    std::map<sim::ProcessId, Client> clients_;
    std::int64_t lag_ = 0;
    PeriodLatencies end_to_end_;
};

}  // namespace assize::checkers
