#pragma once

#include <string>
#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "checkers/explain/impact/outages.h"
#include "checkers/explain/impact/run_times.h"
#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// Shorter waits of clients are no outages.
inline constexpr sim::Duration kNoticedWait = sim::Duration::seconds(1);
/// The longest time of a step of ordinary operation: a first join, a rebalance, a transaction, the
/// election of another controller.
inline constexpr sim::Duration kOrdinaryWait = sim::Duration::seconds(10);

/// All that is known of the times of a run that has ended.
struct OutageEvidence {
    const RunState& run;
    const RunTimes& times;
    const FaultTimes& faults;
    const Outages& outages;
};

/// One time of an Outage, which is its `longest`.
struct OutageTime {
    Outage outage;
    std::string partition = {};  // Whose clients it holds up; empty: any.
    sim::Duration listed_above = kNoticedWait;

    bool is_listed() const { return outage.length() > listed_above; }
};

/// Returns each time in which a part of the cluster made clients wait, with its cause. A time that
/// follows from another one, as a rebalance from a missing coordinator, is left out.
std::vector<OutageTime> find_outage_times(const OutageEvidence& evidence);

/// Returns the longest time of each kind and subject, as RunImpact::cluster_outages has them.
std::vector<Outage> longest_outages(const std::vector<OutageTime>& times);

}  // namespace assize::checkers
