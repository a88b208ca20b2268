#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/positions.h"

namespace assize::checkers {

namespace {

void observe_downgrade_stores_target_assignment(Observation& seen) {
    add_withdrawals(
        seen, Withdrawals::Reason::kDowngrade,
        "had not revoked the partition when a downgrade of its group stored the target assignment");
}

}  // namespace

const Caveat kDowngradeStoresTargetAssignment{
    .info = {.id = "downgrade-stores-target-assignment",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary =
                 "While a group migrates to KIP-848, a downgrade to the classic protocol stores "
                 "the target assignment instead of the current assignment. After the next upgrade, "
                 "a partition can get a second owner before its first owner has revoked it",
             .reference = "ClassicGroup.fromConsumerGroup, ConsumerGroup.fromClassicGroup; also "
                          "reproduced with the Java consumer; we know of no report",
             .versions = "4.4.0",
             .workaround = "set group.consumer.migration.policy=upgrade",
             .scenario = "downgrade_stores_target_assignment",
             .cause_in = CausePlace::kNodes},
    .explains = {Anomaly::kTwoOwners},
    .observe = observe_downgrade_stores_target_assignment,
    .release = CaveatRelease::kWithKraft};

}  // namespace assize::checkers
