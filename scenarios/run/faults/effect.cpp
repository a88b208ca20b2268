#include "scenarios/run/faults/effect.h"

#include <fmt/ranges.h>

#include <variant>

#include "reports/words/sentences.h"

namespace assize::scenarios {

std::string FaultDescription::line() const {
    return reports::with_matches(words.line, arguments);
}

model::FaultBegan start_event_of(std::int64_t fault, const FaultKind& kind, const Effect& effect) {
    Names sides;
    for (const Names& side : effect.sides) sides.push_back(in_words(side));
    return {.fault = fault,
            .action = std::string(kind.name),
            .targets = in_words(effect.targets),
            .what = effect.what.line(),
            .area = kind.area,
            .lasting = kind.lasting,
            .label = {effect.what.words.label},
            .sentence = {effect.what.words.sentence},
            .arguments = fmt::to_string(fmt::join(effect.what.arguments, "\t")),
            .side_names = fmt::to_string(fmt::join(sides, "\t")),
            .sides = effect.sides,
            .noun = kind.noun,
            .recovery = kind.recovery,
            .silences = kind.silences,
            .keys = effect.keys};
}

EffectResult effect_of(const FaultAction& action, const FaultTools& tools) {
    // Each family of faults is a variant, such as fault::DiskFault. An action converts only to the
    // variant of its own family, so the compiler picks that family's overload.
    return std::visit([&](const auto& one) { return effect_in_family(one, tools); }, action);
}

}  // namespace assize::scenarios
