#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/withdrawals.h"

namespace assize::checkers {

namespace {

/// Returns true if a classic group is Stable in the generation in which its last downgrade began a
/// rebalance. The downgrade of a replaced coordinator counts too, because its log can survive.
bool has_lost_rebalance(const History& history, const std::string& group) {
    const auto states = history.all<model::GroupStateChanged>(
        {}, [&](const auto& each) { return each->group == group; });
    std::int32_t downgraded_in = -1;
    for (std::size_t i = 1; i < states.size(); ++i) {
        if (states[i - 1]->protocol != "classic" && states[i]->to == "PreparingRebalance")
            downgraded_in = states[i]->generation;
    }
    if (downgraded_in < 0) return false;
    const auto last = history.states_of_group(group).back();
    return last->protocol == "classic" && last->to == "Stable" && last->generation == downgraded_in;
}

/// The stored assignment lacks the share of the member that left, and the rebalance that should
/// correct this exists only in memory. The next coordinator loads the group as Stable.
/// Source: GroupMetadataManager.convertToClassicGroup, and replay() of a GroupMetadataValue.
void add_lost_rebalances(Observation& seen) {
    for (const std::string& group : seen.groups()) {
        if (!has_lost_rebalance(seen.history(), group)) continue;
        const Cause cause = seen.after_healing(
            "a downgrade stored the target assignment of the group, and the coordinator changed "
            "before the following rebalance had ended");
        seen.add({Anomaly::kUnstableGroup}, {.group = group}, cause);
        for (const GroupDelivery::Part* part : seen.parts()) {
            if (part->group != group || !part->owner.empty()) continue;
            seen.add({Anomaly::kConsumerBehind}, {.partition = part->partition, .group = group},
                     cause);
        }
    }
}

void observe_downgrade_stores_target_assignment(Observation& seen) {
    add_lost_rebalances(seen);
    add_withdrawals(
        seen, Withdrawal::kDowngrade,
        "had not revoked the partition when a downgrade of its group stored the target assignment");
}

}  // namespace

extern const Caveat kDowngradeStoresTargetAssignment{
    .info = {.id = "downgrade-stores-target-assignment",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary =
                 "While a group migrates to KIP-848, a downgrade to the classic protocol stores "
                 "the target assignment instead of the current assignment. After the next upgrade, "
                 "a partition can get a second owner before its first owner has revoked it. "
                 "In the model, partitions also stay without an owner if the coordinator changes "
                 "before the rebalance that follows the downgrade has ended",
             .reference = "ClassicGroup.fromConsumerGroup, ConsumerGroup.fromClassicGroup; also "
                          "reproduced with the Java consumer; we know of no report",
             .versions = "4.4.0",
             .affected = {{4, 4}, {4, 4}},
             .workaround = "set group.consumer.migration.policy=upgrade. With this policy, keep a "
                           "member with group.protocol=consumer in each upgraded group, because "
                           "the group can otherwise stop rebalancing (see the caveat "
                           "classic-members-miss-rebalance)",
             .setting = {"group.consumer.migration.policy", "upgrade"},
             .scenario = "downgrade_stores_target_assignment",
             .cause_in = CausePlace::kNodes},
    .explains = kStuckGroup | Anomalies{Anomaly::kTwoOwners},
    .observe = observe_downgrade_stores_target_assignment,
    .release = CaveatRelease::kWithKraft};

}  // namespace assize::checkers
