#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/core/send_value.h"
#include "checkers/explain/impact/client_errors.h"
#include "checkers/explain/impact/fault_times.h"
#include "checkers/explain/impact/latencies.h"
#include "checkers/explain/impact/outages.h"
#include "checkers/explain/impact/run_times.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/run_state.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Adds up the times for which clients had to wait because of their quotas.
class Throttling {
public:
    using Events = EventOf<model::QuotaCharged>;

    void on_event(const Events& event);
    /// Returns the clients, the one that waited longest first.
    std::vector<ThrottledClient> summarize() const;

private:
    struct Client {
        ThrottledClient sums;
        sim::Instant until = sim::Instant::origin();
    };
    std::map<std::tuple<std::string, std::string, std::string>, Client> clients_;
};

/// Counts what the users of a run saw: records by the ledger, times by the facts.
/// Memory and time are linear in the sends.
class ImpactCollector {
public:
    using Events = EventOfAll<FaultTimes::Events, Latencies::Events, Flow::Events, Outages::Events,
                              RunTimes::Events, Throttling::Events, ClientErrors::Events>;

    /// Requires: all outlive this, and the run has seen each event before.
    ImpactCollector(const RunState& run, const GroupDelivery& groups)
        : ledger_(run.ledger()),
          groups_(groups),
          client_errors_(run.trace()),
          flow_(run.trace(), run.setup(), faults_),
          times_(run),
          outages_(run, faults_) {}

    /// It must see the run from its first fact on.
    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }

    /// Returns the impact of the run, with its totals. Requires: the verdict has all properties,
    /// groups, pipelines and errors, and no fact comes afterwards.
    RunImpact add_up(const Verdict& verdict, const RunState& run) const;
    /// Compares the run so far with RunConfig::limits. While the ledger is provisional, a send that
    /// has not ended has not failed, and an outage that goes on counts up to the present.
    std::vector<LimitVerdict> check_limits(const RunState& run) const;

    /// Returns the min.insync.replicas of a partition's leader at the time of an event of a send;
    /// 0 if the partition never had a leader.
    std::int32_t min_isr_at(std::string_view partition, sim::EventId event) const {
        const Outages::Partition* found = outages_.find(partition);
        return found ? found->state_at(times_.of(event)).min_isr : 0;
    }

private:
    std::optional<ImpactTotal> instability(const RunConfig& setup) const;

    const state::Ledger& ledger_;
    const GroupDelivery& groups_;
    ClientErrors client_errors_;
    FaultTimes faults_;
    Latencies latencies_{faults_};
    Flow flow_;
    RunTimes times_;
    Outages outages_;
    Throttling throttling_;
};

}  // namespace assize::checkers
