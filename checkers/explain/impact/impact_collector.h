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
#include "checkers/run/run_state.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Returns the sends that did not succeed by their error, the most frequent error first.
std::vector<FailedSends> failed_sends_in(const std::vector<ErrorSummary>& errors);

/// Adds up the times for which clients had to wait because of their quotas.
class Throttling {
public:
    using Events = EventOf<model::QuotaCharged>;

    void on_event(const Events& event);
    /// Returns the throttled clients, starting with the client that waited longest.
    std::vector<ThrottledClient> summarize() const;

private:
    struct Client {
        ThrottledClient sums;
        sim::Instant until = sim::Instant::origin();
    };
    std::map<std::tuple<std::string, std::string, std::string>, Client> clients_;
};

/// Measures the impact of a run on its users. Record counts come from the ledger, and times come
/// from the events. Memory use and running time are linear in the number of sends.
class ImpactCollector {
public:
    using Events = EventOfAll<FaultTimes::Events, Latencies::Events, Flow::Events, Outages::Events,
                              RunTimes::Events, Throttling::Events, ClientErrors::Events>;

    /// Requires: `run` outlives this object, and receives each event first.
    explicit ImpactCollector(const RunState& run)
        : ledger_(run.ledger()),
          client_errors_(run.trace()),
          flow_(run.trace(), run.setup(), faults_),
          times_(run),
          outages_(run, faults_) {}

    /// Must be called for every event, starting with the first event of the run.
    void on_event(const Events& event);
    static bool takes_run(const sim::Event& run) { return is_run_of_sends(run); }

    /// Returns the impact of the run, except for the parts that come from the TimeAccount.
    /// Requires: The verdict already has all properties, groups, pipelines and errors. No more
    /// events arrive after this call.
    RunImpact add_up(const Verdict& verdict, const RunState& run) const;

    OutageEvidence evidence(const RunState& run) const { return {run, times_, faults_, outages_}; }
    const PeriodLatencies& send_latency() const { return latencies_.acknowledged(); }
    const PeriodLatencies& end_to_end() const { return flow_.end_to_end(); }
    const ClientErrors& client_errors() const { return client_errors_; }

private:
    std::optional<ImpactTotal> instability(const RunConfig& setup) const;

    const state::Ledger& ledger_;
    ClientErrors client_errors_;
    FaultTimes faults_;
    Latencies latencies_{faults_};
    Flow flow_;
    RunTimes times_;
    Outages outages_;
    Throttling throttling_;
};

}  // namespace assize::checkers
