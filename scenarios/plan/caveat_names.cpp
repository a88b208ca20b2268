#include "scenarios/plan/caveat_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "checkers/caveat_list.h"
#include "checkers/core/effect_names.h"
#include "scenarios/plan/suggest.h"

namespace assize::scenarios {

constexpr std::array kOnlyAllowed{checkers::kNothingToCheck, checkers::kNothingDeclared,
                                  kKnownCauses};

std::optional<std::string> check_caveat_id(std::string_view id) {
    if (checkers::find_caveat(id)) return std::nullopt;
    const auto ids = sim::collect<std::string>(checkers::list_caveats(), &checkers::CaveatInfo::id);
    return fmt::format("there is no caveat '{}'{}; assize list caveats names all", id,
                       did_you_mean(id, ids));
}

std::optional<std::string> check_allowed_name(std::string_view name) {
    return sim::contains(kOnlyAllowed, name) ? std::nullopt : check_denied_name(name);
}

std::optional<std::string> check_denied_name(std::string_view name) {
    if (checkers::find_caveat(name) || sim::contains(checkers::kEffectNames, name))
        return std::nullopt;
    if (sim::contains(kOnlyAllowed, name)) return fmt::format("'{}' can only be allowed", name);
    auto known = sim::collect<std::string>(checkers::list_caveats(), &checkers::CaveatInfo::id);
    known.insert(known.end(), checkers::kEffectNames.begin(), checkers::kEffectNames.end());
    known.emplace_back(checkers::kNothingToCheck);
    return fmt::format(
        "there is no effect or caveat '{}'{}; the effects are {}, and assize list caveats names "
        "the caveats",
        name, did_you_mean(name, known), fmt::join(checkers::kEffectNames, ", "));
}

checkers::CaveatPolicy combined_policy(const checkers::CaveatPolicy& of_plan,
                                       const checkers::CaveatPolicy& given, bool strict) {
    checkers::CaveatPolicy policy = given;
    for (const std::string& each : of_plan.denied) {
        if (!given.allowed.contains(each)) policy.denied.insert(each);
    }
    for (const std::string& each : of_plan.allowed) {
        if (!strict || !(sim::contains(checkers::kStrictEffects, each) || each == kKnownCauses))
            policy.allowed.insert(each);
    }
    policy.allows_all |= policy.allowed.contains(kKnownCauses);
    return policy;
}

std::string policy_options(const checkers::CaveatPolicy& policy, bool strict) {
    const auto option = [](std::string_view name, const checkers::CaveatPolicy::Ids& ids) {
        return ids.empty() ? "" : fmt::format(" {} {}", name, fmt::join(ids, ","));
    };
    return (strict ? " --strict" : "") + option("--allow", policy.allowed) +
           option("--deny", policy.denied);
}

}  // namespace assize::scenarios
