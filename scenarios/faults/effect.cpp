#include "scenarios/faults/effect.h"

#include <variant>

namespace assize::scenarios {

EffectResult effect_of(const FaultAction& action, const FaultTools& tools) {
    // Each family of faults is a variant, such as fault::DiskFault. An action converts only to the
    // variant of its own family, so the compiler picks that family's overload.
    return std::visit([&](const auto& one) { return effect_in_family(one, tools); }, action);
}

}  // namespace assize::scenarios
