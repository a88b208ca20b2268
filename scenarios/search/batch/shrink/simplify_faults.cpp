#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "scenarios/plan/target_text.h"
#include "scenarios/search/batch/shrink/choices.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/shrink/simplify.h"

namespace assize::scenarios {

namespace {

bool is_role(const Target& target) {
    const auto text = format::parse_target(target);
    return text && text->kind != format::TargetText::Kind::kName;
}

/// Replaces targets that are roles, such as "leader(orders-0)", with process names. `sides` lists
/// the processes that the fault hit in a run. It has several lists if the fault separates hosts, as
/// a network partition does. Returns false if nothing was replaced.
bool replace_roles(FaultAction& action, const std::vector<std::vector<std::string>>& sides) {
    // A fault on individual messages has no fixed set of processes to substitute.
    if (std::holds_alternative<fault::Message>(action)) return false;
    const FaultReferences references = references_of(action);
    if (references.targets.size() == 1) {
        Target& target = *references.targets[0];
        if (sides.size() != 1 || sides[0].empty()) return false;
        if (std::ranges::none_of(parts_of(target), is_role)) return false;
        target = list_of(sides[0]);
        return true;
    }
    const std::vector<std::vector<Target>*> lists = references.sides();
    if (lists.size() != sides.size()) return false;
    bool is_changed = false;
    for (std::size_t i = 0; i < sides.size(); ++i) {
        if (sides[i].empty() || std::ranges::none_of(*lists[i], is_role)) continue;
        *lists[i] = sides[i];
        is_changed = true;
    }
    return is_changed;
}

/// Replaces the roles and the trigger of one fault with the actual processes and the actual time.
/// Returns false if the fault already named its processes and its time.
bool name_targets_of(FaultPlan& fault, const Choices::BegunFault& begun) {
    bool is_changed = replace_roles(fault.action, begun.sides);
    if (std::holds_alternative<AtEvent>(fault.begins)) {
        fault.begins = AtTime{begun.at};
        is_changed = true;
    }
    return is_changed;
}

/// Returns a restricted copy of the fault. The copy affects only the nth message or disk operation.
/// A delay fault is restricted to its first `nth` delays instead.
std::optional<FaultAction> only_nth(const FaultAction& action, std::uint64_t nth) {
    if (const auto* message = std::get_if<fault::Message>(&action); message && !message->nth) {
        fault::Message one = *message;
        one.nth = nth;
        one.count.reset();
        one.chance.reset();
        return one;
    }
    if (const auto* disk = std::get_if<fault::Disk>(&action); disk && !disk->fault.when.only()) {
        fault::Disk one = *disk;
        one.fault.when = sim::FaultTiming::nth(nth);
        return one;
    }
    if (const auto* delay = std::get_if<fault::Delay>(&action);
        delay && (!delay->count || *delay->count > nth)) {
        fault::Delay few = *delay;
        few.count = nth;
        return few;
    }
    return std::nullopt;
}

/// Returns a copy of a disk fault that affects every operation instead of random operations.
std::optional<FaultAction> always(const FaultAction& action) {
    const auto* disk = std::get_if<fault::Disk>(&action);
    if (!disk || disk->fault.when.only()) return std::nullopt;
    if (disk->fault.when == sim::FaultTiming::always()) return std::nullopt;
    fault::Disk all = *disk;
    all.fault.when = sim::FaultTiming::always();
    return all;
}

/// Returns variations of the action, each with one target removed from a list of targets.
std::vector<FaultAction> with_fewer_targets(FaultAction action) {
    std::vector<FaultAction> actions;
    for (Target* target : references_of(action).targets) {
        const std::vector<Target> parts = parts_of(*target);
        for (std::ptrdiff_t i = 0; parts.size() > 1 && i < std::ssize(parts); ++i) {
            std::vector<Target> fewer = parts;
            fewer.erase(fewer.begin() + i);
            *target = list_of(fewer);
            actions.push_back(action);
        }
        *target = list_of(parts);
    }
    return actions;
}

}  // namespace

std::vector<Plan> name_targets(const Plan& plan) {
    const Choices choices = choices_of(plan);
    std::vector<Plan> plans;
    Plan all = plan;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const auto begun = choices.faults.find(i);
        if (begun == choices.faults.end()) continue;
        Plan one = plan;
        if (!name_targets_of(one.faults[i], begun->second)) continue;
        all.faults[i] = one.faults[i];
        plans.push_back(std::move(one));
    }
    if (plans.size() > 1) plans.insert(plans.begin(), std::move(all));
    return plans;
}

std::vector<Plan> narrow_rules(const Plan& plan) {
    constexpr std::uint64_t kMaxNth = 3;
    std::vector<Plan> plans;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const auto add = [&](std::optional<FaultAction> action) {
            if (action) plans.emplace_back(plan).faults[i].action = std::move(*action);
        };
        const FaultPlan& fault = plan.faults[i];
        for (std::uint64_t nth = 1; nth <= kMaxNth; ++nth) add(only_nth(fault.action, nth));
        add(always(fault.action));
        for (FaultAction& fewer : with_fewer_targets(fault.action)) add(std::move(fewer));
        if (!fault.drawn && fault.note.empty()) continue;
        plans.push_back(plan);
        plans.back().faults[i].drawn = false;
        plans.back().faults[i].note.clear();
    }
    return plans;
}

std::vector<Plan> remove_faults_and_reseed(const Plan& plan) {
    constexpr std::uint64_t kSeeds = 3;
    const Parts& faults = all_parts().front();
    const std::size_t count = plan.faults.size();
    std::vector<Plan> plans;
    const auto add = [&](std::size_t begin, std::size_t end) {
        for (std::uint64_t i = 1; i <= kSeeds; ++i) {
            plans.push_back(without(plan, faults, begin, end));
            plans.back().seed += i;
        }
    };
    if (count > 3) {
        add(0, count / 2);
        add(count / 2, count);
    }
    for (std::size_t i = 0; i < count; ++i) add(i, i + 1);
    return plans;
}

}  // namespace assize::scenarios
