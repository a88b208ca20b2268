#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/losses.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

void observe_log_in_two_directories(Observation& seen) {
    if (seen.setup().sees_nodes) add_divergence(seen, UndetectedDivergence::Cause::kSecondLog);
    for (const auto& [name, node] : seen.trackers().node_failures.nodes()) {
        if ((!node.has_log_twice && !node.had_log_twice) || !node.ever_had_failed_directory)
            continue;
        add_stuck_node(
            seen, name,
            seen.after_healing(name +
                               " does not start, because it has the same log in two directories. "
                               "It created the second copy after the first directory had failed"));
    }
}

}  // namespace

const Caveat kLogInTwoDirectories{
    .info = {.id = "log-in-two-directories",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A broker's log directory fails, and a replica from that directory is "
                        "assigned to the broker again. The broker creates a second log in another "
                        "directory. It then has the same log twice, and cannot start again",
             .reference = "LogManager.getOrCreateLog and loadLog",
             .versions = "4.4.0",
             .affected = {{4, 4}, {4, 4}},
             .workaround = "delete the log in the directory that had failed",
             .scenario = "log_in_two_directories",
             .cause_in = CausePlace::kNodes},
    .explains = kOfDivergence | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_log_in_two_directories,
    .needs_node_events = false};

}  // namespace assize::checkers
