#include "checkers/core/run_account.h"

namespace assize::checkers {

std::string_view to_string(Harm harm) {
    switch (harm) {
        case Harm::kLost: return "lost";
        case Harm::kTorn: return "torn";
        case Harm::kSkipped: return "skipped";
        case Harm::kRepeated: return "repeated";
        case Harm::kWrong: return "wrong";
        case Harm::kReordered: return "reordered";
        case Harm::kStuck: return "stuck";
        case Harm::kRefused: return "refused";
        case Harm::kUnstable: return "unstable";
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
