#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// Healing ends every fault of a disk, so a disk that is full afterwards is too small.
void observe_disk_stays_full(Observation& seen) {
    for (const NodeSetup& node : seen.setup().nodes) {
        const History& history = seen.history();
        const auto& failed = history.last<model::LogDirectoryFailed>({.process = node.name});
        if (!failed || failed->error != "no_space" || failed.at < seen.run().healing().began_at ||
            seen.run().is_running(node.id))
            continue;
        add_stuck_node(seen, node.name,
                       seen.after_healing(node.name + " cannot run, because its disk is full"));
    }
}

}  // namespace

extern const Caveat kDiskStaysFull{
    .info = {.id = "disk-stays-full",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "The logs of a node have filled its disk. The node stops when its log "
                        "directories have failed, and it cannot start until there is free space",
             .reference = "KIP-112",
             .versions = "all",
             .workaround = "free some space or enlarge the disk; limit retention.bytes",
             .scenario = "disk_stays_full"},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_disk_stays_full};

}  // namespace assize::checkers
