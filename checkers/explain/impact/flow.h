#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/latencies.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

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
