#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of file events and disk faults.
inline constexpr EventWords kDiskWords[] = {
    {DirectoryCreated::kName, "", "created directory {path}", "", Mark::kFile},
    {FileCreated::kName, "", "created {path}", "", Mark::kFile},
    {PathRenamed::kName, "", "renamed {from} to {to}", "", Mark::kFile},
    {PathUnlinked::kName, "", "deleted {path}", "", Mark::kFile},
    {DirectorySynced::kName, "", "synced directory {path}, {changes} changes", "", Mark::kFile},
    {FileSynced::kName, "", "synced {bytes} bytes of {of}", "", Mark::kFile},
    {DiskSaturated::kName, "", "the disk of {host:host} is busy all the time", "",
     Mark::kDiskFault},
    {FileSyncFailed::kName, "", "could not sync {of}: {bytes} bytes are lost", "",
     Mark::kDiskFault},
    {FileLostPower::kName, "",
     "power loss: {of} {size_before} -> {size} bytes; unsynced pages: {pages_kept} kept, "
     "{pages_torn} torn, {pages_lost} lost",
     "", Mark::kDiskFault},
    {DirectoryChangeLost::kName, "", "the power loss undid: {change} {path}", "", Mark::kDiskFault},
    {DiskFaultInstalled::kName, "", "disk fault: {effect} on {operation} of {path}",
     "disk: {effect}", Mark::kDiskFault, kMust, kAlways, "{operation} of {path}"},
    {DiskFaultReleased::kName, "", "disk fault {fault} no longer holds up operations", "",
     Mark::kDiskFault},
    {DiskFaultRemoved::kName, "", "disk fault {fault} ended after it affected {strikes} operations",
     "disk fault ended", Mark::kRepair, kMust, kAlways, "affected {strikes} operations"},
    {DiskFaultFired::kName, "", "disk fault: {effect} on {operation} of {path}",
     "{operation}: {effect}", Mark::kDiskFault, kLow, kAlways},
    {BytesCorrupted::kName, "", "bits of {of} flipped at byte {offset}", "", Mark::kDiskFault},
    {WriteMisdirected::kName, "", "{bytes} bytes of {of} were written elsewhere[, in {landed_in}]",
     "", Mark::kDiskFault},
};

}  // namespace assize::reports::words
