#include "model/config/nearest.h"

#include <algorithm>
#include <vector>

#include "sim/spelling.h"

namespace assize::model::config {

std::optional<std::string_view> nearest_key(Scope scope, std::string_view misspelt) {
    std::vector<std::string_view> names;
    for (const KeyFacts& key : facts_of(scope)) {
        if (!key.is_internal) names.push_back(key.name);
    }
    const std::size_t max_edits = std::max<std::size_t>(3, misspelt.size() / 3);
    const auto found = sim::most_similar(misspelt, names, max_edits);
    return found ? std::optional(found->word) : std::nullopt;
}

}  // namespace assize::model::config
