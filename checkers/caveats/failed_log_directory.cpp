#include <fmt/format.h>

#include "checkers/attribution/stalls.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_failed_log_directory(Observation& seen) {
    for (const auto& [name, node] : seen.trackers().node_failures.nodes()) {
        const auto directory =
            node.failed_directory ? node.failed_directory : node.last_failed_directory;
        if (!directory || !seen.processes().is_running(name)) continue;
        add_stuck_node(
            seen, name,
            seen.after_healing(fmt::format("{} goes on without its log directory {}, which failed",
                                           name, *directory)));
    }
}

}  // namespace

const Caveat kFailedLogDirectory{
    .info = {.id = "failed-log-directory",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "One of the log directories of a broker fails, and the broker goes on "
                        "without it, so its replicas there are offline until it is restarted",
             .reference = "ReplicaManager.handleLogDirFailure; KIP-112",
             .versions = "trunk of October 2024",
             .workaround = "repair the disk and restart the broker",
             .scenario = "failed_log_directory"},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_failed_log_directory};

}  // namespace assize::checkers
