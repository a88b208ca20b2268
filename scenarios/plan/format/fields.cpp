#include "scenarios/plan/format/fields.h"

#include <fmt/ranges.h>

namespace assize::scenarios::format {

namespace field_detail {

bool is_allowed_in(In in, Language language) {
    if (in == In::kBoth) return true;
    return (in == In::kPlans) == (language == Language::kPlan);
}

std::string unknown_key(std::string_view key, const std::vector<std::string>& known) {
    const std::string meant = did_you_mean(key, known);
    if (!meant.empty()) return fmt::format("unknown key '{}'{}", key, meant);
    return fmt::format("unknown key '{}'; the allowed keys are {}", key, fmt::join(known, ", "));
}

std::string wrong_language(std::string_view key, In in) {
    return in == In::kPlans ? fmt::format("the key '{}' is only allowed in plans", key)
                            : fmt::format("the key '{}' is only allowed in scenarios", key);
}

}  // namespace field_detail

}  // namespace assize::scenarios::format
