// The part of FaultDriver that finds the rolling restarts that can never finish.

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/run/fault_driver.h"

namespace assize::scenarios {

namespace {

/// Returns true if a fault stops the node, or separates it from all other brokers.
bool keeps_out(const FaultKind& kind, const Effect& effect, const std::string& node,
               const World& world) {
    const auto is_hit = [&](const std::string& name) {
        return sim::contains(effect.targets, name);
    };
    if (kind.area == model::FaultArea::kDeath || kind.area == model::FaultArea::kPause)
        return is_hit(node);
    return (kind.name == "cut" || kind.name == "partition") &&
           sim::contains(effect.sides, Names{node}) && std::ranges::all_of(world.brokers(), is_hit);
}

}  // namespace

/// Returns an explanation if a rolling restart was waiting for a node that a fault without an end
/// keeps out of the cluster. A longer faults phase would not have helped it.
std::string FaultDriver::why_stuck(const FaultProgress& course) const {
    if (!began(course) || !course.effect->held_up_by || course.withdrawn_at) return "";
    if (course.plan->drawn || course.plan->optional) return "";
    for (const auto& [node, clause] : course.effect->held_up_by()) {
        for (const FaultProgress& other : courses_) {
            if (!began(other) || other.plan->lasts || other.began_at > course.ended_at ||
                other.ended_at.value_or(sim::Instant::never()) < course.ended_at ||
                !keeps_out(kind_of(other.plan->action), *other.effect, node, world_))
                continue;
            return fmt::format(
                "fault {} ({}) can never finish, because {}, and fault {} ({}) has no end",
                course.number + 1, name_of(course.plan->action), clause, other.number + 1,
                name_of(other.plan->action));
        }
    }
    return "";
}

std::vector<checkers::ImpactTotal> FaultDriver::stuck() const {
    std::vector<checkers::ImpactTotal> impacts;
    for (const FaultProgress& course : courses_) {
        if (const std::string why = why_stuck(course); !why.empty())
            impacts.push_back({checkers::Impact::kStuck, 1, 1, "rolling restarts", "", why});
    }
    return impacts;
}

}  // namespace assize::scenarios
