#include "scenarios/batch/shrink/needed_faults.h"

#include <algorithm>
#include <variant>

#include "scenarios/batch/shrink/parts.h"

namespace assize::scenarios {

namespace {

using sim::Duration;
using namespace sim::literals;

constexpr int kBisections = 5;

/// The search for the first, or the last, start of a fault with which the plan fails.
struct BoundSearch {
    std::size_t fault;
    Duration fails;      // The failure happens if the fault begins then.
    Duration candidate;  // The next time to test.
    Duration holds;      // The failure does not happen, or it is the end of the possible times.
    bool is_done = false;
};

Plan with_start(const Plan& plan, std::size_t fault, Duration at) {
    Plan moved = plan;
    moved.faults[fault].begins = AtTime{at};
    return moved;
}

/// Returns the middle of two times. Whole milliseconds, so that people can read it.
Duration middle(Duration a, Duration b) {
    return (a + b) / 2 / 1_ms * 1_ms;
}

void go_on(BoundSearch& search, bool has_failed) {
    if (search.is_done) return;
    if (has_failed) {
        search.is_done = search.candidate == search.holds;  // The end of the possible times.
        search.fails = search.candidate;
    } else {
        search.holds = search.candidate;
    }
    search.candidate = middle(search.fails, search.holds);
    if (search.candidate == search.fails || search.candidate == search.holds) search.is_done = true;
}

/// Searches all bounds at once, so that workers can share the runs.
void bisect(const Plan& plan, std::vector<BoundSearch>& searches, Trials& trials) {
    for (int i = 0; i <= kBisections && !trials.is_over(); ++i) {
        std::vector<Plan> plans;
        for (const BoundSearch& each : searches) {
            plans.push_back(
                with_start(plan, each.fault, each.is_done ? each.fails : each.candidate));
        }
        const std::vector<bool> fail = trials.which_fail(plans);
        for (std::size_t k = 0; k < searches.size(); ++k) go_on(searches[k], fail[k]);
    }
}

std::vector<std::size_t> indispensable_faults(const Plan& plan, Trials& trials) {
    const Parts& faults = all_parts().front();
    std::vector<Plan> plans;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        plans.push_back(without(plan, faults, i, i + 1));
    }
    const std::vector<bool> fail = trials.which_fail(plans);
    std::vector<std::size_t> needed;
    for (std::size_t i = 0; i < fail.size(); ++i) {
        if (!fail[i]) needed.push_back(i);
    }
    return needed;
}

}  // namespace

std::vector<NeededFault> needed_faults(const Plan& plan, Trials& trials) {
    std::vector<NeededFault> needed;
    if (trials.is_over()) return needed;
    std::vector<BoundSearch> searches;
    for (const std::size_t i : indispensable_faults(plan, trials)) {
        const auto* begins = std::get_if<AtTime>(&plan.faults[i].begins);
        const Duration at = begins ? begins->at : Duration::zero();
        needed.push_back({.fault = i, .earliest = at, .latest = at});
        if (!begins) continue;
        for (const Duration end : {Duration::zero(), plan.phases.faults - 1_ms}) {
            searches.push_back({.fault = i, .fails = at, .candidate = end, .holds = end});
        }
    }
    bisect(plan, searches, trials);
    for (const BoundSearch& search : searches) {
        for (NeededFault& each : needed) {
            if (each.fault != search.fault) continue;
            each.earliest = std::min(each.earliest, search.fails);
            each.latest = std::max(each.latest, search.fails);
        }
    }
    return needed;
}

}  // namespace assize::scenarios
