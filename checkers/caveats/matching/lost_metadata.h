#pragma once

#include <string>

#include "checkers/caveats/matching/losses.h"

namespace assize::checkers {

// The consequences of committed metadata that the controllers or ZooKeeper lost.

/// All decisions of the lost controllers are void: ISRs, leader epochs, broker epochs.
inline constexpr Anomalies kOfLostDecisions =
    kStuckClients | kTransactionInvariants |
    Anomalies{Anomaly::kLostMetadata, Anomaly::kRoleInvariant, Anomaly::kReplicaInvariant,
              Anomaly::kNoRecovery, Anomaly::kWrongAccess};
inline constexpr Anomalies kOfLostMetadata =
    kOfLostDecisions | kOfLosses | Anomalies{Anomaly::kNonmonotonicPoll};

/// Requires: WhiteBox::metadata_lost(). `how` completes "committed metadata was lost: ".
void add_lost_metadata(Observation& seen, const std::string& how);

}  // namespace assize::checkers
