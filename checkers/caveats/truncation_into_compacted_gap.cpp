#include <fmt/format.h>

#include "checkers/attribution/losses.h"
#include "checkers/attribution/stalls.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// A log can end without records, and a follower moves only by the records that it gets.
void observe_truncation_into_compacted_gap(Observation& seen) {
    add_divergence(seen, UndetectedDivergence::Cause::kEmptyEnd);
    for (const std::string& partition : seen.run().partitions()) {
        const ReplicaShadow* leader = log_of_leader(seen, partition);
        const std::int64_t last = leader ? leader->end_of_records_below(leader->end) : 0;
        if (!are_followers_stuck_from(seen, partition, last)) continue;
        add_impaired(
            seen, partition,
            seen.after_healing(fmt::format("the leader of {} was truncated where compaction had "
                                           "left no record: followers get to "
                                           "{}, and not to its end {} before the next write",
                                           partition, last, leader->end)));
    }
}

}  // namespace

const Caveat kTruncationIntoCompactedGap{
    .info = {.id = "truncation-into-compacted-gap",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kSource,
             .summary = "After an earlier loss a log is truncated where compaction left no record, "
                        "so followers do not reach its end, and it ends earlier after a restart",
             .reference = "LocalLog.truncateTo, LogLoader.recoverLog",
             .versions = "trunk of October 2024",
             .workaround = "avoid unclean elections in compacted topics",
             .scenario = "truncation_into_compacted_gap"},
    .explains = kOfDivergence | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_truncation_into_compacted_gap};

}  // namespace assize::checkers
