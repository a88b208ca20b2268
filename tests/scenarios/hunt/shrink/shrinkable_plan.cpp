#include "tests/scenarios/hunt/shrink/shrinkable_plan.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "scenarios/format/plan_file.h"
#include "scenarios/hunt/shrink/parts.h"
#include "scenarios/hunt/shrink/simplify.h"

namespace assize::scenarios {

rc::Seq<Plan> smaller_plans(const Plan& plan) {
    std::vector<Plan> plans;
    for (const Parts& parts : all_parts()) {
        const std::size_t count = parts.count(plan);
        for (std::size_t size = count; size > 0; size /= 2) {
            for (std::size_t begin = 0; begin < count; begin += size) {
                plans.push_back(without(plan, parts, begin, begin + size));
            }
        }
    }
    for (const auto& simplifications : {shortening_simplifications(), clarifications()}) {
        for (const Simplification& each : simplifications) {
            if (!each.runs_plan)
                std::ranges::move(each.candidates(plan), std::back_inserter(plans));
        }
    }
    return rc::seq::filter(rc::seq::fromContainer(std::move(plans)), [plan](const Plan& smaller) {
        return smaller != plan && read_plan(to_toml(smaller), "");
    });
}

rc::Gen<Plan> shrinkable(rc::Gen<Plan> plans) {
    return rc::Gen<Plan>([plans = std::move(plans)](const rc::Random& random, int size) {
        return rc::shrinkable::shrinkRecur(plans(random, size).value(),
                                           [](const Plan& plan) { return smaller_plans(plan); });
    });
}

}  // namespace assize::scenarios
