#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

// Write outages and read outages are measured from the ledger alone, regardless of the state of the
// cluster. The parameter `times` is used only to name the cause. Apart from sorting, the running
// time is linear in the number of records.

/// The waits that count as outages.
enum class Waits : bool {
    /// Used for reports. A wait counts if it is longer than kNoticedWait, and a fault or a state of
    /// the cluster may have caused it.
    kNoticed,
    /// Used to check the scenario's [expect.limits]. In addition to kNoticed, this counts short
    /// waits, waits without a known cause, and waits for records that were lost later. A wait for a
    /// slow application still does not count. All real consumers count as one reader.
    kAll,
};

/// Computes RunImpact::longest_write_outage. A series of failed sends counts as one wait. The wait
/// for the end of a transaction also counts.
std::optional<ClientOutage> longest_write_outage(const OutageEvidence& evidence,
                                                 const std::vector<OutageTime>& times,
                                                 Waits counted = Waits::kNoticed);

/// Computes RunImpact::longest_read_outage. A consumer is not considered to be waiting for lost or
/// skipped records. A read_committed consumer starts to wait for a transactional record only when
/// the transaction commits.
std::optional<ClientOutage> longest_read_outage(const OutageEvidence& evidence,
                                                const std::vector<OutageTime>& times,
                                                Waits counted = Waits::kNoticed);

/// Returns the last period up to the end of a wait in which its partition or topic did not exist.
TimeSpan last_absence(const ClientOutage& wait, const Outages& outages);

/// The start of the cause of an outage that followed a fault, if no state of the cluster explains
/// it.
inline constexpr std::string_view kWaitWithoutState = "the wait occurred";

/// A wait of a producer, a consumer or a group that is longer than kNoticedWait.
struct Stall {
    ClientOutage wait;  // Has no cause.
    std::vector<std::string> processes;
    bool is_of_reader;
    bool reads_committed;
    std::string group;  // Valid only for a reader. Empty for a consumer without a group.
};

/// Returns the stalls after which the client made progress again.
std::vector<Stall> find_ended_stalls(const OutageEvidence& evidence);

}  // namespace assize::checkers
