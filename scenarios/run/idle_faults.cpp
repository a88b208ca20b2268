// The part of FaultDriver that finds the faults that had no effect, or can never finish.

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/plan/event_kinds.h"
#include "scenarios/run/fault_driver.h"

namespace assize::scenarios {

namespace {

bool may_be_idle(const FaultPlan& plan) {
    return plan.drawn || plan.optional || plan.saved;
}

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

bool FaultDriver::began(const FaultProgress& course) {
    using enum FaultProgress::State;
    return course.state == kAsked || course.state == kBegun || course.state == kOver;
}

/// Returns an explanation if one side of a network fault names only real clients (by client.id)
/// that have sent no request. Otherwise returns an empty string. The fault must have started.
std::string FaultDriver::absent_client(const FaultProgress& course) const {
    const auto is_absent = [&](const std::string& name) {
        return world_.is_absent_client(name, course.ended_at.value_or(world_.simulation().now()));
    };
    for (const Names& side : course.effect->sides) {
        if (!side.empty() && std::ranges::all_of(side, is_absent))
            return fmt::format("no request has come from {}", in_words(side));
    }
    return "";
}

/// Returns why a fault had no effect, or std::nullopt if it had an effect or is not wanted.
std::optional<std::string> FaultDriver::why_idle(const FaultProgress& course) const {
    if (course.is_unwanted) return std::nullopt;
    const char* const too_late = world_.external_clients()
                                     ? "the session or the fault was ended before it could begin"
                                     : "the faults phase ended before the fault could start";
    const auto* event = std::get_if<AtEvent>(&course.plan->begins);
    switch (course.state) {
        case FaultProgress::State::kToCome: {
            if (!event) return too_late;
            const auto matches = course.when ? course.when->matches() : 0;
            if (const ServicePlan* other =
                    course.when ? find_service(world_.plan().app, course.when->overlooked())
                                : nullptr;
                other && matches == 0) {
                return fmt::format(
                    R"(the application had no {}, but {} had; add by = "{}" to 'when')",
                    to_words(event->when), other->process(), other->name);
            }
            return fmt::format("no {} occurred in the faults phase{}", to_words(event->when),
                               matches > 0 ? fmt::format(" (only {})", matches) : "");
        }
        case FaultProgress::State::kForbidden:
            return fmt::format("{} came before {}", to_words(*event->before),
                               to_words(event->when));
        case FaultProgress::State::kTrying:
            return course.why_not.empty() ? too_late : course.why_not;
        case FaultProgress::State::kAsked:
        case FaultProgress::State::kBegun:
        case FaultProgress::State::kOver: break;
    }
    if (std::string absent = absent_client(course); !absent.empty()) return absent;
    if (course.effect->left_undone && !course.withdrawn_at) {
        if (course.effect->ask && !course.error.empty())
            return "its request failed with " + course.error;
        if (std::string rest = course.effect->left_undone(); !rest.empty()) return rest;
    }
    const bool is_idle = course.effect->hits && course.effect->hits() == 0;
    if (!is_idle) return std::nullopt;
    return "it was active, but nothing matched it";
}

std::vector<RunError> FaultDriver::errors() const {
    std::vector<RunError> errors;
    for (const FaultProgress& course : courses_) {
        const bool may_still_fire =
            !healed_ && course.why_not.empty() &&
            status(static_cast<std::size_t>(course.number)).state != FaultStatus::State::kOver;
        const auto why =
            may_be_idle(*course.plan) || may_still_fire ? std::nullopt : why_idle(course);
        if (!why || !why_stuck(course).empty()) continue;
        const bool has_steps = began(course) && course.effect->left_undone;
        errors.push_back({.what = fmt::format("fault {} ({}) {}: {}", course.number + 1,
                                              name_of(course.plan->action),
                                              has_steps ? "did not finish" : "never fired", *why),
                          .line = course.plan->line,
                          .kind = RunError::Kind::kIdleFault,
                          .fault = course.number});
    }
    return errors;
}

std::vector<reports::IdleFault> FaultDriver::idle() const {
    std::vector<reports::IdleFault> idle;
    for (const FaultProgress& course : courses_) {
        const auto why = may_be_idle(*course.plan) ? why_idle(course) : std::nullopt;
        if (!why) continue;
        const bool is_needed = course.plan->saved && !course.plan->optional;
        idle.push_back({course.number, !is_needed,
                        fmt::format("fault {} ({}), {}, {}: {}", course.number + 1,
                                    name_of(course.plan->action),
                                    is_needed            ? "which the saved failure needs"
                                    : course.plan->drawn ? "drawn at random"
                                                         : "optional",
                                    !began(course)               ? "never began"
                                    : course.effect->left_undone ? "did not finish"
                                                                 : "struck nothing",
                                    *why)});
    }
    return idle;
}

std::int64_t FaultDriver::begun_idle() const {
    return std::ranges::count_if(courses_, [this](const FaultProgress& course) {
        return may_be_idle(*course.plan) && began(course) && why_idle(course);
    });
}

/// Returns an explanation if an operation was waiting for a node that a fault without an end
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
            impacts.push_back({checkers::Impact::kStuck, 1, 1,
                               course.effect->is_done ? "reassignments" : "rolling restarts", "",
                               why});
    }
    return impacts;
}

}  // namespace assize::scenarios
