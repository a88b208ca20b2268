#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// A broker may find its own registration znode from an earlier ZooKeeper session. The broker
/// replaces the znode only if it knows that it created the znode. If the response to that creation
/// was lost, the broker cannot register.
void observe_registration_blocked_by_own_session(Observation& seen) {
    for (const auto& [process, broker] : seen.trackers().blocked_registrations.brokers()) {
        if (!broker.blocked_at) continue;
        const std::string name(seen.run().trace().name(process));
        add_stuck_node(seen, name,
                       {*broker.blocked_at, name + " got NODEEXISTS for a znode of its own earlier "
                                                   "session, and does not register again"});
    }
}

}  // namespace

const Caveat kRegistrationBlockedByOwnSession{
    .info = {.id = "registration-blocked-by-own-session",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A broker creates its registration znode but gets no response. The znode "
                        "still exists when the broker's next ZooKeeper session starts. The broker "
                        "therefore gets NODEEXISTS, and runs without a registration",
             .reference = "KAFKA-14845; KafkaZkClient.CheckedEphemeral",
             .versions = "all with ZooKeeper",
             .affected = {{0, 0}, {99, 0}},
             .workaround = "restart the broker",
             .scenario = "registration_blocked_by_own_session",
             .cause_in = CausePlace::kNodes},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_registration_blocked_by_own_session,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
