#include "checkers/attribution/losses.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_unclean_leader_election(Observation& seen) {
    add_losses(seen, Loss::Cause::kUncleanElection);
}

}  // namespace

const Caveat kUncleanLeaderElection{
    .info = {.id = "unclean-leader-election",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A replica outside of the ISR and the ELR is elected, so the committed "
                        "records that it lacks are lost",
             .reference = "unclean.leader.election.enable; Kafka's documentation, Design: Unclean "
                          "leader election",
             .versions = "all",
             .workaround =
                 "keep unclean.leader.election.enable=false, and request no unclean election",
             .scenario = "unclean_election_loses"},
    .explains = kOfLosses,
    .observe = observe_unclean_leader_election};

}  // namespace assize::checkers
