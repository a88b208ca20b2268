#pragma once

// The time limits of the phases of a run.

#include <algorithm>

#include "checkers/core/run_config.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The time limit for starting the cluster, and also for creating the topics. It does not include
/// the startup time of the processes.
inline constexpr sim::Duration kBootLimit = sim::Duration::seconds(60);
/// The time limit for the requests of the simulated administrator to finish after healing.
inline constexpr sim::Duration kOperatorLimit = sim::Duration::seconds(40);
/// The time between the recovery of the cluster and the final read of all records. It lets
/// followers and consumers fetch the latest high watermarks.
inline constexpr sim::Duration kSettling = sim::Duration::seconds(1);
/// The time limit for a transaction to be aborted after its timeout. If the events of the nodes are
/// not visible, a hanging transaction looks like any open transaction. The run can only wait this
/// long and see whether the transaction ends.
inline constexpr sim::Duration kAbortLimit = sim::Duration::seconds(30);

/// Returns the longest time that a group member may wait for a JoinGroup response. A member waits
/// this long if its coordinator has lost power, because the response then never arrives.
inline sim::Duration longest_join(const checkers::RunConfig& setup) {
    sim::Duration longest = sim::Duration::zero();
    for (const checkers::ConsumerSetup& each : setup.consumers) {
        if (each.membership) longest = std::max(longest, each.membership->max_poll_interval);
    }
    return longest;
}

/// Returns the longest transaction timeout of any producer. This is how long a transaction
/// coordinator may wait for a write, for example in the following case. A leader holds back its
/// high watermark for a replica that is outside the ISR. When the leader stops waiting for that
/// replica, the high watermark does not advance until the next append or ISR change.
inline sim::Duration longest_transaction(const checkers::RunConfig& setup) {
    sim::Duration longest = sim::Duration::zero();
    for (const checkers::ProducerSetup& each : setup.producers) {
        if (!each.transactional_id.empty()) longest = std::max(longest, each.transaction_timeout);
    }
    return longest;
}

}  // namespace assize::scenarios
