#include "checkers/verdict.h"

#include <algorithm>

#include "checkers/core/property_table.h"

namespace assize::checkers {

const PropertyVerdict* Verdict::find(std::string_view name) const {
    return sim::find_by(properties, name, &PropertyVerdict::name);
}

bool Verdict::is_accepted(const PropertyVerdict& property) const {
    if (property.choice == CaveatChoice::kDenied) return false;
    const Expectation* expectation = expectation_of(*this, property);
    return expectation ? expectation->met : property.choice == CaveatChoice::kAllowed;
}

std::vector<const CaveatInfo*> Verdict::caveats() const {
    std::vector<const CaveatInfo*> all;
    for (const PropertyVerdict& each : properties) {
        all.insert(all.end(), each.caveats.begin(), each.caveats.end());
    }
    std::ranges::sort(all, {}, &CaveatInfo::id);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

const PropertyVerdict* Verdict::find(Property property) const {
    return find(to_string(property));
}

const PropertyVerdict* Verdict::leading() const {
    return lead_of(*this).property;
}

const Expectation* expectation_of(const Verdict& verdict, const PropertyVerdict& property) {
    return sim::find_by(verdict.expectations, property.name, &Expectation::property);
}

}  // namespace assize::checkers
