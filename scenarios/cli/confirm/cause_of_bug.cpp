#include "scenarios/cli/confirm/cause_of_bug.h"

#include <algorithm>
#include <iterator>

namespace assize::scenarios::confirm {

namespace {

constexpr auto kInClient = CauseOfBug::Place::kClient;
constexpr auto kInBoth = CauseOfBug::Place::kBoth;
constexpr std::string_view kResendsRefusedBatch =
    "sends a batch that was refused as out of order again in a new epoch";

constexpr CauseOfBug kCausesOfBugs[] = {
    {"assignment-sent-once", kInBoth, "reports its partitions only after a change or an error"},
    {"assignment-taken-late", kInBoth, "takes a partition after it has reported that it lacks it"},
    {"auto-commit-skips-unvalidated-position", kInClient,
     "leaves a position that awaits its validation out of a commit"},
    {"commit-after-leaving", kInClient, "repeats a commit without its member epoch"},
    {"compacted-log-keeps-one-batch", kInBoth, kResendsRefusedBatch},
    {"compacted-producer-truncated", kInBoth, kResendsRefusedBatch},
    {"cooperative-revocation-skips-commit", kInClient, "revokes a partition without a commit"},
    {"coordinator-loads-uncommitted-state"},
    {"deleted-epochs-hide-divergence"},
    {"downgrade-stores-target-assignment"},
    {"endless-reassignment"},
    {"epoch-bump-after-failed-send", kInClient,
     "sends a batch that may have been written again in a new epoch"},
    {"failed-batch-sequence-reused", kInClient,
     "gives the sequence numbers of a failed batch to the next one"},
    {"first-batch-overtaken", kInBoth, "sends a second batch before the first is acknowledged"},
    {"high-watermark-waits-for-follower"},
    {"late-broker-registration"},
    {"late-end-txn"},
    {"late-join-heartbeat", kInBoth, "joins again with the same member id after a timeout"},
    {"late-write-joins-next-transaction"},
    {"leadership-returns-in-flight", kInClient,
     "sends to a new leader while a batch is in flight to the old one"},
    {"log-in-two-directories"},
    {"log-start-inside-batch"},
    {"marker-compacted-before-copy"},
    {"markers-skipped-at-failover"},
    {"more-than-five-batches", kInClient,
     "has more than five batches of a partition in flight, to two leaders"},
    {"offset-fetch-below-high-watermark"},
    {"open-transaction-start-deleted"},
    {"producer-snapshot-keeps-one-batch", kInBoth, kResendsRefusedBatch},
    {"reassignment-drops-isr"},
    {"rebootstrap-reaches-stale-leader", kInClient, "accepts an older leader after a rebootstrap"},
    {"registration-blocked-by-own-session"},
    {"repeated-marker-forgotten-producer", kInBoth,
     "asks for no new epoch after a batch has failed during a commit"},
    {"restart-unnoticed"},
    {"split-batch-overtaken", kInClient, "sends the parts of a split batch after later batches"},
    {"stale-isr-expansion"},
    {"stale-min-isr"},
    {"static-leader-misses-partitions", kInClient,
     "takes the metadata at its return for that of the current assignment"},
    {"static-member-skips-second-round", kInBoth,
     "starts the second round only if it has revoked a partition itself"},
    {"tombstone-compacted-before-copy"},
    {"topic-id-dropped"},
    {"wiped-replica-not-elected"},
};

}  // namespace

std::string_view to_string(CauseOfBug::Place place) {
    return place == kInClient ? "client" : place == kInBoth ? "both" : "nodes";
}

const CauseOfBug* cause_of_bug(std::string_view caveat) {
    const auto* found = std::ranges::find(kCausesOfBugs, caveat, &CauseOfBug::caveat);
    return found == std::end(kCausesOfBugs) ? nullptr : found;
}

}  // namespace assize::scenarios::confirm
