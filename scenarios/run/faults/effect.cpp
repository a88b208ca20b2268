#include "scenarios/run/faults/effect.h"

#include <variant>

#include "reports/words/fault_forms.h"
#include "reports/words/sentences.h"

namespace assize::scenarios {

std::string FaultDescription::line() const {
    return reports::with_matches(reports::words_of_form(to_string(form)).line, arguments);
}

EffectResult effect_of(const FaultAction& action, const FaultTools& tools) {
    // Each family of faults is a variant, such as fault::DiskFault. An action converts only to the
    // variant of its own family, so the compiler picks that family's overload.
    return std::visit([&](const auto& one) { return effect_in_family(one, tools); }, action);
}

}  // namespace assize::scenarios
