#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// The high watermark waits for the ISR, and also for any other follower that caught up recently
/// according to the leader's wall clock. The leader recomputes the high watermark only after an
/// append, a fetch from a new offset, or an ISR change. Without such an event, the high watermark
/// stays behind. A group is then stuck, because its coordinator responds only when all the
/// coordinator's records are committed.
void observe_high_watermark_waits_for_follower(Observation& seen) {
    for (const std::string& group : seen.groups()) {
        const std::string partition = seen.run().offsets_partition_of(group);
        const ReplicaShadow* leader = log_of_leader(seen, partition);
        if (!leader || leader->high_watermark >= leader->end) continue;
        const LossOracle::PartitionState& state = *seen.losses().in_force(partition);
        const PartitionShadow& logs = *seen.losses().logs_of(partition);
        const auto has_all = [&](std::int32_t broker) {
            const ReplicaShadow* log = logs.find(model::BrokerId(broker));
            return log && log->end == leader->end;
        };
        if (!std::ranges::all_of(state.isr, has_all)) continue;
        const bool has_gone_back =
            seen.processes().find(seen.setup().node_name(*state.leader)).has_clock_gone_back;
        for (const std::int32_t broker : state.replicas) {
            const ReplicaShadow* follower = logs.find(model::BrokerId(broker));
            if (state.isr.contains(broker) || seen.run().is_running(broker) || !follower ||
                (follower->end < leader->high_watermark && !has_gone_back))
                continue;
            add_stuck_group(
                seen, group,
                seen.after_healing(fmt::format(
                    "{} stopped before it joined the ISR of {}, and holds the high watermark at {} "
                    "until the next write",
                    seen.setup().node_name(broker), partition, leader->high_watermark.value())));
        }
    }
}

}  // namespace

const Caveat kHighWatermarkWaitsForFollower{
    .info =
        {.id = "high-watermark-waits-for-follower",
         .kind = CaveatKind::kKafkaBug,
         .evidence = Evidence::kReproduced,
         .summary =
             "A follower outside the ISR catches up with an idle offsets partition and then stops. "
             "The leader keeps waiting for that follower, so the high watermark does not advance. "
             "A group then waits for its coordinator until the next write to that partition",
         .reference = "Partition.maybeIncrementLeaderHW, Partition.updateFollowerFetchState; a "
                      "case that KAFKA-15021 left; we know of no report",
         .versions = "4.4.0",
         .affected = {{4, 4}, {4, 4}},
         .workaround = "restart the follower, or cause a write to the partition",
         .scenario = "high_watermark_waits_for_follower",
         .cause_in = CausePlace::kNodes},
    .explains = kStuckGroup,
    .observe = observe_high_watermark_waits_for_follower};

}  // namespace assize::checkers
