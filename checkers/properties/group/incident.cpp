#include "checkers/properties/group/incident.h"

namespace assize::checkers {

std::string_view to_string(CauseKind kind) {
    switch (kind) {
        case CauseKind::kCrashBeforeCommit: return "crash_before_commit";
        case CauseKind::kMovedBeforeCommit: return "moved_before_commit";
        case CauseKind::kNeverCommits: return "never_commits";
        case CauseKind::kCommitRefused: return "commit_refused";
        case CauseKind::kCommitUnanswered: return "commit_unanswered";
        case CauseKind::kZombie: return "zombie";
        case CauseKind::kOffsetLost: return "offset_lost";
        case CauseKind::kOffsetExpired: return "offset_expired";
        case CauseKind::kOffsetDeleted: return "offset_deleted";
        case CauseKind::kOffsetWentBack: return "offset_went_back";
        case CauseKind::kPositionSetBack: return "position_set_back";
        case CauseKind::kReadAgain: return "read_again";
        case CauseKind::kCommitBeforeProcessing: return "commit_before_processing";
        case CauseKind::kCommitAhead: return "commit_ahead";
        case CauseKind::kCommittedFromOutside: return "committed_from_outside";
        case CauseKind::kNoCommittedOffset: return "no_offset";
        case CauseKind::kOutOfRange: return "out_of_range";
        case CauseKind::kPositionMoved: return "position_moved";
        case CauseKind::kNotProcessed: return "not_processed";
        case CauseKind::kNotDelivered: return "not_delivered";
        case CauseKind::kTornTransaction: return "torn_transaction";
        case CauseKind::kResultAborted: return "result_aborted";
        case CauseKind::kResultLost: return "result_lost";
        case CauseKind::kResultTwice: return "result_twice";
    }
    return "?";
}

}  // namespace assize::checkers
