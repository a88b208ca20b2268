#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "checkers/explain/accounts/wait.h"
#include "checkers/explain/impact/cluster_outages.h"

namespace assize::checkers {

/// The periods in which clients made no progress. The limits, the check of stalls and the first
/// line of a report all read this list. Source: docs/reference/verdict.md#the-account-of-time.
///
/// The periods come from the ledger alone, and the state of the cluster gives only their reasons.
/// Apart from sorting, the running time is linear in the number of records.
class TimeAccount : sim::NonCopyable {
public:
    /// Measures the run up to now. Requires: The parts of `evidence` outlive this object.
    explicit TimeAccount(const OutageEvidence& evidence,
                         const std::vector<ClientError>& errors = {});

    /// Returns the waits that are longer than kNoticedWait. If the run has limits, the list also
    /// has the longest of the shorter waits of each client and partition.
    const std::vector<Wait>& waits() const { return waits_; }
    const std::vector<OutageTime>& outage_times() const { return outage_times_; }
    /// Returns the longest wait that is not a part of normal operation.
    std::optional<ClientOutage> longest_reported(Activity activity) const;
    /// Returns the list for Verdict::waits.
    std::vector<ClientOutage> longest_of_each_client() const;

private:
    bool is_reported(const Wait& wait) const;

    const OutageEvidence evidence_;
    const std::vector<OutageTime> outage_times_;
    std::deque<WaitingClient> clients_;
    std::vector<Wait> waits_;
};

}  // namespace assize::checkers
