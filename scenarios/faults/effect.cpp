#include "scenarios/faults/effect.h"

#include <variant>

namespace assize::scenarios {

EffectResult effect_of(const FaultAction& action, const FaultTools& tools) {
    // Each action converts only to the variant of its own family, which selects the overload.
    return std::visit([&](const auto& one) { return effect_in_family(one, tools); }, action);
}

}  // namespace assize::scenarios
