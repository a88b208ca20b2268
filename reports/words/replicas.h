#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// The leader and the in-sync replicas of partitions, and the active controller.
inline constexpr EventWords kReplicaWords[] = {
    {"partition_changed", "leader=none",
     "{of} has no leader, epoch {leader_epoch}, ISR [{isr:was} -> ]{isr}[, ELR {elr}] "
     "({reason:words})",
     "no leader, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition,
     "ISR {isr}[, ELR {elr}], {reason:words}"},
    {"partition_changed", "unclean=true",
     "leader of {of}[ {leader:node_was} ->] {leader:node}, epoch {leader_epoch}, ISR {isr}, "
     "UNCLEAN",
     "elects {leader:node} (unclean)", Mark::kLeader, kMust, kPartition,
     "UNCLEAN: ISR was[ {isr:was}], is {isr}"},
    {"partition_changed", "leader_elected=true",
     "leader of {of}[ {leader:node_was} ->] {leader:node}, epoch {leader_epoch}, ISR {isr}"
     "[; the reassignment to {moved} is complete]",
     "elects {leader:node}, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition,
     "ISR {isr}, [moved to {moved}, ]{reason:words}"},
    {"partition_changed", "reason=alter_partition",
     "ISR [{isr:was} -> ]{isr} of {of}[, ELR {elr}][; the reassignment to {moved} is complete] "
     "({reason:words})",
     "ISR {isr}", Mark::kIsr, kMust, kPartition, "[the move to {moved} is complete]"},
    {"partition_changed", "", "ISR [{isr:was} -> ]{isr} of {of}[, ELR {elr}] ({reason:words})",
     "ISR {isr}", Mark::kIsr, kMust, kPartition, "{reason:words}"},
    {"became_leader", "",
     "is the leader of {of} in epoch {leader_epoch} from @{start_offset}, ISR {isr}",
     "leader, epoch {leader_epoch}", Mark::kLeader, kMust, kPartition, "ISR {isr}"},
    {"became_follower", "",
     "follows[ {leader:node}] in {of}, epoch {leader_epoch}, log end @{log_end}",
     "follows[ {leader:node}], epoch {leader_epoch}", Mark::kFollower, kHigh, kPartition},
    {"replica_stopped", "", "stopped its replica of {of}[: {error}]", "stops its replica",
     Mark::kFollower, kMiddle, kPartition, "{error}"},
    {"isr_change_proposed", "", "proposes ISR {isr} -> {proposed} of {of}",
     "proposes ISR {proposed}", Mark::kIsr, kHigh, kPartition},
    {"isr_committed", "", "ISR [{isr:was} -> ]{isr} of {of}", "ISR {isr}", Mark::kIsr, kMust,
     kPartition},
    {"isr_change_reverted", "", "ISR {isr} of {of} stays: {error}", "ISR {isr} stays", Mark::kIsr,
     kMust, kPartition, "{error}"},
    {"min_isr_changed", "", "min.insync.replicas of {of}: {from} -> {to}",
     "min.insync.replicas {to}", Mark::kIsr, kMiddle, kPartition},
    {"follower_read_served", "", "served {of}{begin..end} as a follower", "serves {begin..end}",
     Mark::kFollower, kLow, kRecords},
    {"fetcher_started", "", "fetches {of} from {leader:node} at @{fetch_offset}",
     "fetches from @{fetch_offset}", Mark::kFollower, kLow, kPartition},
    {"fetcher_stopped", "", "stopped fetching {of} from {leader:node} ({reason:words})",
     "stops fetching", Mark::kFollower, kLow, kPartition, "{reason:words}"},
    {"controller_activated", "", "is the active controller, epoch {epoch}", "active, epoch {epoch}",
     Mark::kElection, kMust, kCluster},
    {"controller_resigned", "", "is no longer the active controller, epoch {epoch}",
     "resigns in epoch {epoch}", Mark::kElection, kMust, kCluster},
};

}  // namespace assize::reports::words
