#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// A coordinator responds only when its records are committed. A group or a new transactional
/// producer is therefore stuck while the high watermark of the coordinator's partition is held.
void observe_high_watermark_waits_for_follower(Observation& seen) {
    const HeldHighWatermarks& held = seen.trackers().held_high_watermarks;
    for (const std::string& group : seen.groups()) {
        if (const auto why = held.why_held(seen.run().offsets_partition_of(group)))
            add_stuck_group(seen, group, seen.after_healing(*why));
    }
    // The timeout of an open transaction causes a write, so this stall may end before the run does.
    for (const auto& [name, failure] : held.failed_starts) {
        const std::string& id = seen.setup().producer(name)->transactional_id;
        seen.add({Anomaly::kLateSend}, {.client = name, .transactional_id = id},
                 seen.after_healing(failure.second), failure.first);
    }
}

}  // namespace

const Caveat kHighWatermarkWaitsForFollower{
    .info =
        {.id = "high-watermark-waits-for-follower",
         .kind = CaveatKind::kKafkaBug,
         .evidence = Evidence::kReproduced,
         .summary =
             "A follower outside the ISR catches up with an idle partition of a coordinator and "
             "then stops. The leader keeps waiting for that follower, so the high watermark does "
             "not advance. A group or initTransactions() then waits for its coordinator until the "
             "next write to that partition",
         .reference = "Partition.maybeIncrementLeaderHW, Partition.updateFollowerFetchState; a "
                      "case that KAFKA-15021 left; we know of no report",
         .versions = "4.4.0",
         .affected = {{4, 4}, {4, 4}},
         .workaround = "restart the follower, or cause a write to the partition",
         .scenario = "high_watermark_waits_for_follower",
         .cause_in = CausePlace::kNodes},
    .explains = kStuckGroup | Anomalies{Anomaly::kLateSend},
    .observe = observe_high_watermark_waits_for_follower};

}  // namespace assize::checkers
