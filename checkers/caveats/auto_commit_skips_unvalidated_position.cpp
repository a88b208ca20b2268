#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// After a change of the leader, a position is not valid until that leader has confirmed it
/// (KIP-320). A consumer that has read a record of the new epoch has got that far.
void observe_auto_commit_skips_unvalidated_position(Observation& seen) {
    const ledger::Ledger& ledger = seen.ledger();
    for (const Incident* each : seen.incidents()) {
        if (each->kind != CauseKind::kMovedBeforeCommit || each->one->deliveries.empty()) continue;
        const ledger::ReadSpan& read_span = *each->one;
        const ConsumerSetup* consumer =
            seen.setup().consumer(ledger.read_spans().reader_name(read_span.reader));
        if (!consumer || !consumer->membership ||
            consumer->membership->commits != CommitTime::kAutomatic)
            continue;
        const ledger::Delivery& last = read_span.deliveries.back();
        const auto epoch =
            epoch_of(ledger, location_of(ledger, last.send, each->partition, last.offset).written);
        if (!epoch) continue;
        for (const ledger::Logs::Election& election :
             ledger.logs().partitions()[each->partition].elections) {
            if (election.leader_epoch <= *epoch || election.event < read_span.assigned ||
                read_span.over < election.event)
                continue;
            seen.add(*each, {election.event,
                             consumer->name +
                                 " gave the partition back before its new leader had confirmed the "
                                 "position, which the automatic commit therefore left out"});
        }
    }
}

}  // namespace

const Caveat kAutoCommitSkipsUnvalidatedPosition{
    .info = {.id = "auto-commit-skips-unvalidated-position",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kSource,
             .summary =
                 "The automatic commit before a revocation leaves out a partition whose new leader "
                 "has not confirmed the position yet, so the next owner repeats records",
             .reference = "SubscriptionState.allConsumed; we know of no report",
             .versions = "trunk of October 2024",
             .workaround = "commit the offsets of processed records in onPartitionsRevoked",
             .scenario = "auto_commit_skips_unvalidated_position"},
    .explains = {Anomaly::kRepeatedProcessing},
    .observe = observe_auto_commit_skips_unvalidated_position};

}  // namespace assize::checkers
