#include "checkers/invariants/replication/loss.h"

#include <fmt/format.h>

namespace assize::checkers {

std::string Loss::excuse_in_words() const {
    const std::string elected =
        fmt::format("broker {} was elected in epoch {} of {}", leader, leader_epoch, partition);
    switch (excuse) {
        case Excuse::kNone: break;
        case Excuse::kUncleanElection:
            return elected + ", although it was neither in the ISR nor in the ELR";
        case Excuse::kStaleMinIsr:
            return elected +
                   " from the ELR, but the last leader had not learnt that min.insync.replicas was "
                   "raised: a bug of Kafka 4.4 (docs/kafka/stale-min-isr.md)";
        case Excuse::kAllLost:
            return elected + " after faults had taken records from all members of ISR and ELR";
        case Excuse::kUndetectedDivergence:
            return fmt::format("{}; {}", elected, to_string(difference->cause));
        case Excuse::kMetadataLost:
            return fmt::format("the controllers had lost committed metadata of {}", partition);
    }
    return "";
}

}  // namespace assize::checkers
