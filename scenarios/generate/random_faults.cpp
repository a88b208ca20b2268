#include "scenarios/generate/random_faults.h"

#include <algorithm>
#include <utility>

#include "scenarios/generate/draw.h"
#include "scenarios/generate/random_kinds.h"
#include "scenarios/generate/random_moments.h"

namespace assize::scenarios::format {

namespace {

using sim::Duration;

const RandomKind& random_kind_of(std::string_view name) {
    return *std::ranges::find(random_kinds(), name, &RandomKind::name);
}

// Draws a target that is the same for the whole action.
Target draw_target(const RandomFaults& process, const Scenario& scenario, sim::Random& random) {
    FaultPlan any{.action = fault::Crash{process.targets[random.below(process.targets.size())]},
                  .begins = AtTime{Duration::zero()}};
    draw_targets(any, scenario, random);
    return std::get<fault::Crash>(any.action).target;
}

}  // namespace

const std::vector<std::string>& random_fault_kinds() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const RandomKind& each : random_kinds()) names.emplace_back(each.name);
        return names;
    }();
    return kNames;
}

const std::vector<std::string>& random_moment_names() {
    static const std::vector<std::string> kNames = [] {
        std::vector<std::string> names;
        for (const RandomMoment& each : random_moments()) names.emplace_back(each.name);
        return names;
    }();
    return kNames;
}

bool need_a_topic(const std::vector<std::string>& kinds) {
    return std::ranges::any_of(kinds,
                               [](const auto& name) { return random_kind_of(name).needs_topic; });
}

std::string validate_mode_of(const std::vector<std::string>& names,
                             const ClusterScenario& cluster) {
    for (const std::string& name : names) {
        const auto moment = std::ranges::find(random_moments(), name, &RandomMoment::name);
        const ModeNeed need =
            moment == random_moments().end() ? random_kind_of(name).mode : moment->mode;
        if (!is_met(need, cluster)) return validate_mode("'" + name + "'", need, cluster);
    }
    return "";
}

std::vector<FaultPlan> draw_faults(const RandomFaults& process, const Scenario& scenario,
                                   sim::Random& random) {
    sim::Random times = random.split("times");
    std::vector<FaultPlan> faults;
    std::vector<Duration> ends;  // Ends of the faults that may still be active, in order.
    Duration at = Duration::zero();
    while (true) {
        at += times.exponential(process.every);
        std::erase_if(ends, [&](Duration end) { return end <= at; });
        if (std::ssize(ends) >= process.at_once) {
            at = ends[ends.size() - static_cast<std::size_t>(process.at_once)];
        }
        at = Duration::microseconds(at / Duration::microseconds(1));
        if (at >= scenario.phases.faults) return faults;
        sim::Random own = random.split("fault", faults.size());
        const RandomKind& drawn = random_kind_of(process.kinds[own.below(process.kinds.size())]);
        RandomScene scene{
            .scenario = scenario, .random = own, .target = draw_target(process, scenario, own)};
        const Duration lasts = Duration::microseconds(
            own.between(process.lasts.least, process.lasts.most) / Duration::microseconds(1));
        FaultPlan fault{.action = drawn.draw(scene), .begins = AtTime{at}, .drawn = true};
        if (!process.moments.empty()) {
            sim::Random moment = own.split("moment");
            fault.begins = draw_moment(process.moments, at, scene.target, scenario.cluster, moment);
        }
        if (kind_of(fault.action).lasting == model::Lasting::kUntilEnd) {
            fault.lasts = lasts;
            ends.push_back(at + lasts);
            std::ranges::sort(ends);
        }
        faults.push_back(std::move(fault));
    }
}

}  // namespace assize::scenarios::format
