#include "scenarios/search/batch/systematic/cases.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "scenarios/plan/event_kinds.h"
#include "scenarios/search/batch/saved_plan.h"
#include "sim/containers.h"
#include "sim/random.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Makes a fault for a single message hit all such messages, or some of them, for a while.
void let_last(FaultPlan& fault, sim::Random& random) {
    constexpr sim::Duration kLengths[] = {1_s, 4_s, 12_s};
    auto* message = std::get_if<fault::Message>(&fault.action);
    if (!message || message->fate == fault::Message::Fate::kDelay) return;
    message->count.reset();
    if (random.below(3) == 0) message->chance = sim::Chance::percent(30);
    fault.lasts = kLengths[random.below(std::size(kLengths))];
}

/// Lets a fault of an application start at the first such message after the previous fault.
void follow_previous_fault(FaultPlan& fault) {
    auto* event = std::get_if<AtEvent>(&fault.begins);
    if (!event) return;
    event->when.after = kAfterFault;
    event->when.nth = 1;
}

}  // namespace

Plan with_room_for_faults(Plan plan, sim::Duration phase) {
    const sim::Duration own =
        std::exchange(plan.phases.faults, std::max(phase, plan.phases.faults));
    std::erase_if(plan.faults, [&](const FaultPlan& each) {
        const auto* time = std::get_if<AtTime>(&each.begins);
        return time && time->at >= own;
    });
    for (FaultPlan& each : plan.faults) {
        const auto* time = std::get_if<AtTime>(&each.begins);
        const sim::Duration rest = time ? own - time->at : own;
        each.optional = true;
        if (kind_of(each.action).lasting == model::Lasting::kUntilEnd)
            each.lasts = std::min(each.lasts.value_or(rest), rest);
    }
    drop_expected_violations(plan);
    return plan;
}

struct FaultCases::RankedCase {
    FaultCase made;
    bool is_late;        // False for the first fault of each class of steps, and for common faults.
    std::size_t sample;  // The index in StepSamples::steps.
    std::size_t place;   // The index among the faults of the step.

    /// Within each round, a worker can fork the cases from one run if their times ascend. Responses
    /// and requests need different runs (see can_branch()).
    auto key() const {
        const auto* time = std::get_if<AtTime>(&made.fault.plan.begins);
        return std::tuple(is_late, sample, is_housekeeping(made.step), made.after, made.fault.tests,
                          place, made.fault.victim.empty() && made.step.type == StepType::kResponse,
                          time ? time->at : 0_s);
    }
};

FaultCases::FaultCases(Plan base, StepFaultRules rules, const std::vector<StepSamples>& steps)
    : base_(std::move(base)), rules_(std::move(rules)) {
    std::vector<RankedCase> ranked;
    for (const StepSamples& each : steps) rank(each, std::nullopt, ranked);
    append(std::move(ranked));
    std::set<std::tuple<std::string, std::string, StepClass>> known;
    for (std::size_t i = 0; i < cases_.size(); ++i) {
        const StepFault& fault = cases_[i].fault;
        const StepClass step = fault.victim.empty() ? cases_[i].step : StepClass();
        const std::string name = fault.victim.empty() || fault.is_only_for_middle
                                     ? fault.name
                                     : std::string(name_of(fault.plan.action));
        if (known.emplace(name, fault.victim, step).second) first_faults_.push_back(i);
        if (!is_housekeeping(cases_[i].step) && (fault.victim.empty() || !fault.is_only_for_middle))
            pool_[fault.name].push_back(fault);
    }
}

void FaultCases::rank(const StepSamples& samples, std::optional<std::size_t> after,
                      std::vector<RankedCase>& into) const {
    for (std::size_t sample = 0; sample < samples.steps.size(); ++sample) {
        const ObservedStep& step = samples.steps[sample];
        std::size_t place = 0;
        for (StepFault& fault : faults_of_step(samples.kind, step, rules_)) {
            if (sample > 0 && fault.is_only_for_middle) continue;
            const bool is_early =
                sample + place == 0 || (fault.is_common && !is_housekeeping(samples.kind));
            into.push_back(
                {{samples.kind, step.at, std::move(fault), after}, !is_early, sample, place});
            ++place;
        }
    }
}

void FaultCases::append(std::vector<RankedCase> ranked) {
    sim::stable_sort(ranked, {}, &RankedCase::key);
    for (RankedCase& each : ranked) cases_.push_back(std::move(each.made));
}

void FaultCases::add_second_faults(const std::map<std::size_t, std::vector<StepSamples>>& after,
                                   const std::vector<StepSamples>& usual) {
    std::vector<RankedCase> ranked;
    for (const auto& [first, steps] : after) {
        for (const StepSamples& each : steps) {
            const StepSamples* known = sim::find_by(usual, each.kind, &StepSamples::kind);
            if (!known || known->steps.back().at < cases_[first].at) rank(each, first, ranked);
        }
    }
    append(std::move(ranked));
}

Plan FaultCases::plan(std::uint64_t index) const {
    Plan plan = base_;
    if (index >= cases_.size()) {
        plan = random_plan(base_.seed + index - cases_.size() + 1);
    } else {
        if (const auto first = cases_[index].after)
            plan.faults.push_back(cases_[*first].fault.plan);
        plan.faults.push_back(cases_[index].fault.plan);
    }
    // In a real application, a message may not come again, and that is no error of the plan.
    for (FaultPlan& each : plan.faults) {
        if (index >= cases_.size()) each.optional = true;
        if (rules_.is_for_application()) each.saved = !each.optional;
    }
    return plan;
}

/// A plan has a few faults that last. Every second plan of an application has a chain of many brief
/// faults instead, because a session costs the same whether it tries one pair of faults or nine.
Plan FaultCases::random_plan(std::uint64_t seed) const {
    constexpr std::size_t kBriefFaults = 10;
    constexpr int kMaxDraws = 100;
    sim::Random random = sim::Random(seed).split("faults at steps");
    Plan plan = base_;
    plan.seed = seed;
    const bool is_brief = rules_.is_for_application() && seed % 2 == 0;
    const std::size_t own = plan.faults.size();
    const std::size_t all = own + (is_brief ? kBriefFaults : 1 + random.below(3));
    bool has_failed_server = false;
    for (int draws = 0; !pool_.empty() && plan.faults.size() < all && draws < kMaxDraws; ++draws) {
        const auto& alike =
            std::next(pool_.begin(), random.between(0, std::ssize(pool_) - 1))->second;
        const StepFault& drawn = alike[random.below(alike.size())];
        FaultPlan fault = drawn.plan;
        if (is_brief && length_of_fault(fault) > 1_s) continue;
        // Kafka's guarantees must hold, or else the session says nothing about the application.
        if (rules_.is_for_application() && !drawn.victim.empty() &&
            drawn.tests != TestedPart::kClient && std::exchange(has_failed_server, true))
            continue;
        // With another seed and after other faults, the message may have another broker.
        if (auto* message = std::get_if<fault::Message>(&fault.action))
            (message->side == fault::Message::Side::kRequest ? message->to : message->from).clear();
        if (!is_brief) let_last(fault, random);
        const auto* event = std::get_if<AtEvent>(&fault.begins);
        if (event && plan.faults.size() == own) {
            // The chain starts early, so that the application has work left for the other faults.
            AtEvent first = *event;
            first.when.nth = 1 + random.below(first.when.nth);
            fault.begins = first;
            // On a slow link, the faults meet several requests in flight.
            if (!is_brief && random.below(3) == 0)
                plan.faults.push_back(
                    {fault::SlowLink{{Target(kAppTarget)}, {"brokers"}, 50_ms}, first, 12_s});
        }
        if (plan.faults.size() > own) follow_previous_fault(fault);
        plan.faults.push_back(std::move(fault));
    }
    return plan;
}

}  // namespace assize::scenarios
