#include "checkers/attribution/losses.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// A new controller compares the ISRs with the brokers that are registered now. It cannot know
/// that one of them has had another registration before.
void observe_restart_unnoticed(Observation& seen) {
    add_losses(seen, Loss::Cause::kUnnoticedRestart);
    add_divergence(seen, UndetectedDivergence::Cause::kReusedEpoch);
}

}  // namespace

const Caveat kRestartUnnoticed{
    .info = {.id = "restart-unnoticed",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kSource,
             .summary = "A broker loses records and registers again before a controller has seen "
                        "it go, so it stays in the ISR or stays leader, and the records are lost",
             .reference = "KafkaController.onControllerFailover; KIP-966 detects unclean "
                          "shutdowns with KRaft only",
             .versions = "3.9 with ZooKeeper",
             .workaround = "after a power failure, start a broker only when a controller has "
                           "removed it from the ISRs; or use KRaft",
             .scenario = "restart_unnoticed"},
    .explains = kOfLosses | kOfDivergence,
    .observe = observe_restart_unnoticed,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
