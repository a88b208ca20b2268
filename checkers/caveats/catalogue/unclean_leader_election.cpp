#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/losses.h"

namespace assize::checkers {

namespace {

/// Adds the consequences of an unclean election when the logs of the nodes are not visible. The
/// function looks for records that were sent before the election and are now missing. The election
/// explains the violations at the offsets of these records.
void add_unclean_election_in_view(Observation& seen, const std::string& partition,
                                  const LossOracle::PartitionState& state) {
    const state::Ledger& ledger = seen.ledger();
    const Cause cause{state.decided_at, seen.setup().node_name(*state.leader) +
                                            " became leader of " + partition +
                                            " in an unclean election"};
    ledger.sends().for_each([&](state::SendRef send) {
        if (ledger.sends().at(send).invoked > state.decided_at) return;
        for (const state::RecordLocation& each : ledger.record_index().locations_of(send)) {
            if (each.survives || ledger.partition_name(each.partition) != partition) continue;
            seen.add({Anomaly::kLostWrite, Anomaly::kInconsistentOffsets, Anomaly::kPollSkip},
                     {.partition = partition, .offsets = Range::of(each.offset)}, cause);
        }
    });
}

void observe_unclean_leader_election(Observation& seen) {
    add_losses(seen, Loss::Cause::kUncleanElection);
    if (!seen.wants({Anomaly::kLostWrite, Anomaly::kInconsistentOffsets, Anomaly::kPollSkip}))
        return;
    for (const auto& [partition, state] : seen.losses().unclean_in_view())
        add_unclean_election_in_view(seen, partition, state);
}

}  // namespace

const Caveat kUncleanLeaderElection{
    .info =
        {.id = "unclean-leader-election",
         .kind = CaveatKind::kLimit,
         .evidence = Evidence::kDocumented,
         .summary = "A replica that is in neither the ISR nor the ELR becomes the leader. Any "
                    "committed records that this replica does not have are lost",
         .reference = "unclean.leader.election.enable; Kafka's documentation, Design: Unclean "
                      "leader election",
         .versions = "all",
         .workaround =
             "keep unclean.leader.election.enable=false, and do not request an unclean election",
         .scenario = "unclean_election_loses"},
    .explains = kOfLosses,
    .observe = observe_unclean_leader_election,
    .needs_facts_of_nodes = false};

}  // namespace assize::checkers
