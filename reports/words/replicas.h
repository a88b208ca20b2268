#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of changes to partition leaders, ISRs and the active controller.
inline constexpr EventWords kReplicaWords[] = {
    {PartitionChanged::kName, "leader=none",
     "{of} has no leader, epoch {leader_epoch}, ISR [{isr:was} -> ]{isr}[, ELR {elr}] "
     "({reason:words})",
     "no leader, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition,
     "ISR {isr}[, ELR {elr}], {reason:words}"},
    {PartitionChanged::kName, "unclean=true",
     "leader of {of}[ {leader:node_was} ->] {leader:node}, epoch {leader_epoch}, ISR {isr}, "
     "UNCLEAN",
     "elects {leader:node} (unclean)", Mark::kLeader, kMust, kPartition,
     "UNCLEAN: ISR was[ {isr:was}], is {isr}"},
    {PartitionChanged::kName, "leader_elected=true",
     "leader of {of}[ {leader:node_was} ->] {leader:node}, epoch {leader_epoch}, ISR {isr}"
     "[; the reassignment to {moved} is complete]",
     "elects {leader:node}, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition,
     "ISR {isr}, [moved to {moved}, ]{reason:words}"},
    {PartitionChanged::kName, "reason=alter_partition",
     "ISR [{isr:was} -> ]{isr} of {of}[, ELR {elr}][; the reassignment to {moved} is complete] "
     "({reason:words})",
     "ISR {isr}", Mark::kIsr, kMust, kPartition, "[the move to {moved} is complete]"},
    {PartitionChanged::kName, "", "ISR [{isr:was} -> ]{isr} of {of}[, ELR {elr}] ({reason:words})",
     "ISR {isr}", Mark::kIsr, kMust, kPartition, "{reason:words}"},
    {BecameLeader::kName, "",
     "is the leader of {of} in epoch {leader_epoch} from @{start_offset}, ISR {isr}",
     "leader, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition, "ISR {isr}"},
    {BecameFollower::kName, "",
     "follows[ {leader:node}] in {of}, epoch {leader_epoch}, log end @{log_end}",
     "follows[ {leader:node}], epoch {leader_epoch}", Mark::kFollower, kHigh, kPartition},
    {ReplicaStopped::kName, "", "stopped its replica of {of}[: {error}]", "stops its replica",
     Mark::kFollower, kMiddle, kPartition, "{error}"},
    {IsrChangeProposed::kName, "", "proposes ISR {isr} -> {proposed} of {of}",
     "proposes ISR {proposed}", Mark::kIsr, kHigh, kPartition},
    {IsrCommitted::kName, "", "ISR [{isr:was} -> ]{isr} of {of}", "ISR {isr}", Mark::kIsr, kMust,
     kPartition},
    {IsrChangeReverted::kName, "", "ISR {isr} of {of} stays: {error}", "ISR {isr} stays",
     Mark::kIsr, kMust, kPartition, "{error}"},
    {MinIsrChanged::kName, "", "min.insync.replicas of {of}: {from} -> {to}",
     "min.insync.replicas {to}", Mark::kIsr, kMiddle, kPartition},
    {FollowerReadServed::kName, "", "served {of}{begin..end} as a follower", "serves {begin..end}",
     Mark::kFollower, kLow, kRecords},
    {FetcherStarted::kName, "", "fetches {of} from {leader:node} at @{fetch_offset}",
     "fetches from @{fetch_offset}", Mark::kFollower, kLow, kPartition},
    {FetcherStopped::kName, "", "stopped fetching {of} from {leader:node} ({reason:words})",
     "stops fetching", Mark::kFollower, kLow, kPartition, "{reason:words}"},
    {ControllerActivated::kName, "", "is the active controller, epoch {epoch}",
     "active, epoch {epoch}", Mark::kElection, kMust, kCluster},
    {ControllerResigned::kName, "", "is no longer the active controller, epoch {epoch}",
     "resigns in epoch {epoch}", Mark::kElection, kMust, kCluster},
};

}  // namespace assize::reports::words
