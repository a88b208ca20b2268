#include "checkers/core/run_impact.h"

namespace assize::checkers {

std::string_view to_string(Impact impact) {
    switch (impact) {
        case Impact::kLost: return "lost";
        case Impact::kTorn: return "torn";
        case Impact::kSkipped: return "skipped";
        case Impact::kRepeated: return "repeated";
        case Impact::kWrong: return "wrong";
        case Impact::kReordered: return "reordered";
        case Impact::kStuck: return "stuck";
        case Impact::kRefused: return "refused";
        case Impact::kUnstable: return "unstable";
        case Impact::kStale: return "stale";
    }
    return "?";
}

std::string_view to_string(OutageKind kind) {
    switch (kind) {
        case OutageKind::kNoController: return "no_controller";
        case OutageKind::kNoLeader: return "no_leader";
        case OutageKind::kBelowMinIsr: return "below_min_isr";
        case OutageKind::kStalledIsr: return "stalled_isr";
        case OutageKind::kNoGroupCoordinator: return "no_group_coordinator";
        case OutageKind::kDeadMember: return "dead_member";
        case OutageKind::kRebalance: return "rebalance";
        case OutageKind::kNoTransactionCoordinator: return "no_transaction_coordinator";
        case OutageKind::kOpenTransaction: return "open_transaction";
    }
    return "?";
}

std::string_view to_string(FaultPeriod period) {
    switch (period) {
        case FaultPeriod::kBefore: return "before";
        case FaultPeriod::kDuring: return "during";
        case FaultPeriod::kAfter: return "after";
    }
    return "?";
}

}  // namespace assize::checkers
