#pragma once

#include <string>

#include "checkers/caveats/matching/losses.h"

namespace assize::checkers {

// The consequences of committed metadata that the controllers or ZooKeeper lost.

/// The anomalies that can follow when the controller's decisions are lost, such as ISRs, leader
/// epochs and broker epochs.
inline constexpr Anomalies kOfLostDecisions =
    kStuckClients | kTransactionInvariants |
    Anomalies{Anomaly::kLostMetadata, Anomaly::kRoleInvariant, Anomaly::kReplicaInvariant,
              Anomaly::kNoRecovery, Anomaly::kWrongAccess};
inline constexpr Anomalies kOfLostMetadata =
    kOfLostDecisions | kOfLosses | Anomalies{Anomaly::kNonmonotonicPoll};

/// Adds the consequences of a loss of committed metadata. `how` completes the message "committed
/// metadata was lost: ".
/// Requires: WhiteBox::metadata_lost() has a value.
void add_lost_metadata(Observation& seen, const std::string& how);

}  // namespace assize::checkers
