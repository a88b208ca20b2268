#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Measures how long partitions had no leader, or too few replicas in sync, and counts elections.
///
/// A partition has a leader while a process that runs leads it, in its own view: from a crash on
/// it has none, although the controller may take seconds to notice. Nothing counts before the first
/// leader, nor after the deletion of a topic. Internal topics are left out.
class Outages {
public:
    using Events =
        EventOf<WorldFacts, model::BecameLeader, model::IsrCommitted, model::MinIsrChanged,
                model::BecameFollower, model::ReplicaStopped, model::PartitionChanged,
                model::BrokerFencingChanged, model::TopicDeleted>;

    /// Requires: all outlive this; `faults` has seen each event before.
    Outages(const sim::Trace& trace, const FaultTimes& faults, const RunClock& clock)
        : trace_(trace), faults_(faults), clock_(clock) {}

    void on_event(const Events& event);

    /// Returns the partitions that were without a leader for longer than it takes to pass the lead
    /// on, or below min.insync.replicas, or that had elections. The longest outage comes first.
    std::vector<PartitionOutage> summarize() const;
    /// Returns the number of elections in all partitions.
    std::int64_t elections() const;
    /// Returns the same before the first fault, if a controller took a broker for dead by then.
    std::int64_t elections_without_fault() const { return is_unstable_ ? calm_elections_ : 0; }

private:
    /// A time that is measured, while it lasts and at its longest.
    struct Stopwatch {
        std::optional<sim::Instant> since = std::nullopt;
        sim::Duration longest = sim::Duration::zero();
        std::optional<sim::Instant> longest_since = std::nullopt;
        std::vector<TimeSpan> spans = {};

        void set(bool is_on, sim::Instant now);
        void stop(sim::Instant now) { set(false, now); }
    };
    struct Partition {
        std::string topic_id = {};
        std::set<sim::ProcessId> leaders = {};  // Also processes that are paused.
        std::optional<sim::ProcessId> last_leader = std::nullopt;
        std::int32_t leader_epoch = -1;
        std::size_t isr = 0;
        std::int32_t min_isr = 0;
        Stopwatch without_leader = {};
        Stopwatch below_min_isr = {};
        std::int64_t elections = 0;
        std::int64_t unclean_elections = 0;
    };

    Partition* find(const sim::Event& event, std::string_view topic_id);
    void on(const model::BecameLeader& fact, const sim::Event& event);
    void on_isr(const Events& event);
    void on_end_of_lead(const Events& event);
    void on_process(const Events& event);
    void on_deleted(const model::TopicDeleted& fact);
    void update(Partition& partition);
    bool is_led(const Partition& partition) const;

    const sim::Trace& trace_;
    const FaultTimes& faults_;
    const RunClock& clock_;
    std::map<std::string, Partition, std::less<>> partitions_;
    std::set<sim::ProcessId> paused_;
    std::set<std::pair<std::string, std::int32_t>> unclean_;  // Topic ids with index, and epochs.
    std::int64_t calm_elections_ = 0;
    bool is_unstable_ = false;
};

}  // namespace assize::checkers
