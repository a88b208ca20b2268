#include "scenarios/plan/property_names.h"

#include "checkers/core/property_table.h"

namespace assize::scenarios::format {

const std::vector<std::string>& property_names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const auto& property : checkers::all_properties()) names.emplace_back(property.name);
        return names;
    }();
    return kNames;
}

}  // namespace assize::scenarios::format
