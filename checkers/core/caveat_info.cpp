#include "checkers/core/caveat_info.h"

namespace assize::checkers {

std::string_view to_string(CaveatKind kind) {
    switch (kind) {
        case CaveatKind::kLimit: return "limit";
        case CaveatKind::kOutsideFaultModel: return "outside-fault-model";
        case CaveatKind::kKafkaBug: return "kafka-bug";
        case CaveatKind::kModelGap: return "model-gap";
    }
    return "?";
}

std::string_view to_string(Evidence evidence) {
    switch (evidence) {
        case Evidence::kModelOnly: return "model-only";
        case Evidence::kSource: return "source";
        case Evidence::kDocumented: return "documented";
        case Evidence::kReproduced: return "reproduced";
    }
    return "?";
}

CaveatChoice CaveatPolicy::choice_for(std::string_view id) const {
    if (denied.contains(id)) return CaveatChoice::kDenied;
    return allows_all || allowed.contains(id) ? CaveatChoice::kAllowed : CaveatChoice::kNone;
}

}  // namespace assize::checkers
