#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Files, and the faults of disks.
inline constexpr EventWords kDiskWords[] = {
    {"directory_created", "", "created directory {path}", "", Mark::kFile},
    {"file_created", "", "created {path}", "", Mark::kFile},
    {"path_renamed", "", "renamed {from} to {to}", "", Mark::kFile},
    {"path_unlinked", "", "deleted {path}", "", Mark::kFile},
    {"directory_synced", "", "synced directory {path}, {changes} changes", "", Mark::kFile},
    {"file_synced", "", "synced {bytes} bytes of {of}", "", Mark::kFile},
    {"file_sync_failed", "", "could not sync {of}: {bytes} bytes are lost", "", Mark::kDiskFault},
    {"file_lost_power", "",
     "power loss: {of} {size_before} -> {size} bytes; unsynced pages: {pages_kept} kept, "
     "{pages_torn} torn, {pages_lost} lost",
     "", Mark::kDiskFault},
    {"directory_change_lost", "", "the power loss undid: {change} {path}", "", Mark::kDiskFault},
    {"disk_fault_installed", "", "disk fault: {effect} on {operation} of {path}", "disk: {effect}",
     Mark::kDiskFault, kMust, kAlways, "{operation} of {path}"},
    {"disk_fault_released", "", "disk fault {fault} no longer holds up operations", "",
     Mark::kDiskFault},
    {"disk_fault_removed", "", "disk fault {fault} ended after it affected {strikes} operations",
     "disk fault ended", Mark::kRepair, kMust, kAlways, "affected {strikes} operations"},
    {"disk_fault_struck", "", "disk fault: {effect} on {operation} of {path}",
     "{operation}: {effect}", Mark::kDiskFault, kLow, kAlways},
    {"bytes_corrupted", "", "bits of {of} flipped at byte {offset}", "", Mark::kDiskFault},
    {"write_misdirected", "", "{bytes} bytes of {of} were written elsewhere[, in {landed_in}]", "",
     Mark::kDiskFault},
};

}  // namespace assize::reports::words
