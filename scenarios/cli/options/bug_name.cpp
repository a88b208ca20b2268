#include "scenarios/cli/options/bug_name.h"

#include <vector>

#include "scenarios/plan/suggest.h"

namespace assize::scenarios {

sim::Result<model::Variant, std::string> parse_variant(const std::string& name) {
    if (const auto variant = model::variant_of(name)) return *variant;
    std::vector<std::string> names;
    for (const model::Variant each : model::all_variants()) names.emplace_back(to_string(each));
    return sim::Failure(unknown_word("variant", name, names));
}

}  // namespace assize::scenarios
