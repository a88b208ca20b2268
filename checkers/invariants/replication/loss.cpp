#include "checkers/invariants/replication/loss.h"

#include <fmt/format.h>

namespace assize::checkers {

std::string_view to_string(UndetectedDivergence::Cause cause) {
    using enum UndetectedDivergence::Cause;
    switch (cause) {
        case kFalseSync:
            return "its disk had ignored or failed syncs and lost power, so records may be missing "
                   "in the middle of its log, or be back after a truncation";
        case kMissedMarker:
            return "compaction had removed a marker before this replica copied it "
                   "(delete.retention.ms), so the next marker ends that transaction";
        case kSecondLog:
            return "it has a second log of the partition in a directory that had failed";
        case kEmptyEnd:
            return "its log was truncated where compaction had left no record, so it ended earlier "
                   "after a restart";
        case kDeletedEpoch:
            return "it had kept divergent records where its leader had deleted all, and has the "
                   "producer states of these";
        case kDeletedDivergence:
            return "it had deleted divergent records, so it did not truncate, and never copied the "
                   "records at these offsets";
        case kCompactedEpoch:
            return "it had kept divergent records at offsets that its leader never got because of "
                   "compaction";
        case kReusedEpoch:
            return "its leader had lost records, and wrote others at their offsets in the same "
                   "leader epoch";
        case kDamagedOffset:
            return "the offset of a batch was damaged on its disk, so its log skips offsets";
    }
    return "";
}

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
            return elected + " after faults had destroyed records on all electable replicas";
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
        case Cause::kRemovedFromReplicas:
            return elected + " from the ELR, although a reassignment had removed its replica";
        case Cause::kRemovedButInIsr:
            return elected +
                   " from the ISR, although a reassignment had made the previous leader stop "
                   "waiting for it";
        case Cause::kMetadataLost:
            return fmt::format("the controllers had lost committed metadata of {}", partition);
    }
    return "";
}

}  // namespace assize::checkers
