#include "checkers/invariants/replication/loss.h"

#include <fmt/format.h>

namespace assize::checkers {

std::string Loss::cause_in_words() const {
    const std::string elected = fmt::format("broker-{} became the leader of {} in epoch {}", leader,
                                            partition, leader_epoch);
    switch (cause) {
        case Cause::kNone: break;
        case Cause::kUncleanElection:
            return elected + ", although it was neither in the ISR nor in the ELR";
        case Cause::kStaleMinIsr:
            return elected +
                   " from the ELR, but the previous leader did not know that min.insync.replicas "
                   "was raised";
        case Cause::kAllLost:
            return elected +
                   " after faults had destroyed records on all members of the ISR and the ELR";
        case Cause::kUndetectedDivergence:
            return fmt::format("{}; {}", elected, to_string(difference->cause));
        case Cause::kUnnoticedRestart:
            return fmt::format(
                "broker-{} lost records of {} and leads it again, because the controller changed "
                "meanwhile, and left it in the ISR",
                leader, partition);
        case Cause::kStaleIsrExpansion:
            return elected + "; it had joined the ISR by a request from before it lost its records";
        case Cause::kIsrDropped:
            return elected + " after a cancelled reassignment had deleted the logs of the ISR";
        case Cause::kMetadataLost:
            return fmt::format("the controllers had lost committed metadata of {}", partition);
    }
    return "";
}

}  // namespace assize::checkers
