#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A multiset of durations that uses bounded memory. The first 4,096 durations are stored exactly.
/// With more durations, it keeps only the 8 most significant bits of each duration, and the exact
/// maximum.
class DurationCounts {
public:
    /// Adds `duration` to the multiset `times` times.
    /// Requires: `duration` is not negative.
    void add(sim::Duration duration, std::int64_t times);
    void add(const DurationCounts& other);

    bool empty() const { return count_ == 0; }
    /// Returns the percentiles, computed with the nearest-rank method.
    /// Requires: The multiset is not empty.
    LatencySummary summarize(FaultPeriod period) const;

private:
    void count(sim::Duration duration, std::int64_t times);
    /// Returns the durations in ascending order, each with its count.
    std::vector<std::pair<sim::Duration, std::int64_t>> counts() const;

    std::int64_t count_ = 0;
    sim::Duration worst_ = sim::Duration::zero();
    /// The exact durations. This vector is cleared when the object switches to `buckets_`.
    std::vector<sim::Duration> exact_;
    std::vector<std::int64_t> buckets_;
};

/// Latencies, grouped by whether the send started before, during or after the faults.
class PeriodLatencies {
public:
    /// Requires: `faults` outlives this object and receives each event first.
    explicit PeriodLatencies(const FaultTimes& faults) : faults_(faults) {}

    const FaultTimes& faults() const { return faults_; }
    /// Must be called when a fault starts or ends.
    void on_fault();
    /// Adds the latency of `sends` records.
    /// Requires: `ended` is the current time.
    void add(sim::Instant sent, sim::Instant ended, std::int64_t sends);
    std::vector<LatencySummary> summarize() const;
    /// Returns the latencies of all periods together.
    DurationCounts all() const;

private:
    DurationCounts& of(FaultPeriod period) { return periods_[static_cast<std::size_t>(period)]; }

    const FaultTimes& faults_;
    std::array<DurationCounts, 3> periods_;
};

/// Measures the time from each send to its acknowledgement. Memory use is linear in the number of
/// unfinished sends.
class Latencies {
public:
    using Events =
        EventOf<model::SendInvoked, model::SendEnded, model::FaultBegan, model::FaultEnded>;

    /// Requires: `faults` outlives this object and receives each event first.
    explicit Latencies(const FaultTimes& faults) : acknowledged_(faults) {}

    void on_event(const Events& event);
    const PeriodLatencies& acknowledged() const { return acknowledged_; }

private:
    /// The start times of the sends of one process, from its oldest unfinished send onwards. The
    /// time is never() for a send that is not in progress.
    struct OpenSends {
        std::int64_t first = 0;
        std::deque<sim::Instant> times;

        /// Returns an iterator to the start time of the send with the number `send`. First extends
        /// `times`, so that it has entries for `count` sends from that position.
        std::deque<sim::Instant>::iterator of(std::int64_t send, std::int64_t count);
    };

    std::map<sim::ProcessId, OpenSends> open_;
    PeriodLatencies acknowledged_;
};

/// Follows records from producers to readers, to measure Throughput and the end-to-end latency. All
/// real consumers count as one reader, because their groups are not known. Memory use does not grow
/// with the number of records.
class Flow {
public:
    using Events = EventOf<model::SendInvoked, model::SendEnded, model::RecordDelivered,
                           model::RecordProcessed, model::RecordTransformed, model::PhaseBegan,
                           model::FaultBegan, model::FaultEnded>;

    /// Requires: The arguments outlive this object, and `faults` receives each event first.
    Flow(const sim::Trace& trace, const RunConfig& setup, const FaultTimes& faults)
        : trace_(trace), setup_(setup), end_to_end_(faults) {}

    void on_event(const Events& event);

    Throughput throughput() const;
    const PeriodLatencies& end_to_end() const { return end_to_end_; }

private:
    template <class T>
    using ByName = sim::CachedMap<std::string, T>;

    /// A sample of a producer's send times. It contains the sends whose number is a multiple of
    /// `step`.
    struct Sample {
        std::uint64_t step = 1;  // A power of two.
        /// The start time of each sampled send, or Instant::never() if no send had that number.
        std::vector<sim::Instant> times;

        /// Records the time of the sends with numbers in [first, last].
        void add(std::uint64_t first, std::uint64_t last, sim::Instant at);
    };
    /// A number of records, and the time of the last record.
    struct Progress {
        std::int64_t records = 0;
        sim::Instant last = sim::Instant::origin();
    };
    struct Reader {
        Progress progress;
        /// The first offset that the reader has not read yet, by partition.
        ByName<std::int64_t> next;
    };
    struct Client {
        Reader* reader;  // Null for the consumers that Assize itself adds at the end of the run.
        bool is_member;
    };

    const Client& client_of(sim::ProcessId process);
    Reader& reader_of(const ConsumerSetup& consumer);
    template <class Payload>
    void on_read(Reader* reader, const Payload& event, sim::Instant at);
    std::int64_t largest_lag();
    double per_second(const Progress& progress) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    sim::Instant first_send_ = sim::Instant::never();
    Progress acknowledged_;
    ByName<std::int64_t> ends_;  // The offset after the last acknowledged record, by partition.
    ByName<Sample> samples_;     // By producer.
    ByName<Reader> readers_;
    std::map<sim::ProcessId, Client> clients_;
    std::int64_t lag_ = 0;
    PeriodLatencies end_to_end_;
};

}  // namespace assize::checkers
