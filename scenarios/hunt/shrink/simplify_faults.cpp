#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "scenarios/hunt/shrink/choices.h"
#include "scenarios/hunt/shrink/parts.h"
#include "scenarios/hunt/shrink/simplify.h"
#include "scenarios/plan/target_text.h"

namespace assize::scenarios {

namespace {

bool is_role(const Target& target) {
    const auto text = file::parse_target(target);
    return text && text->kind != file::TargetText::Kind::kName;
}

/// Replaces the roles in a fault by the processes on its sides. Returns false if there is none.
class RoleReplacer {
public:
    explicit RoleReplacer(const std::vector<std::vector<std::string>>& sides) : sides_(sides) {}

    template <class Fault>
    bool operator()(Fault& fault) const {
        if constexpr (requires { fault.target; }) return replace(fault.target);
        if constexpr (requires { fault.from; }) {
            if (sides_.size() != 2) return false;
            const bool is_changed = replace(fault.from, 0);
            return replace(fault.to, 1) || is_changed;
        }
        return false;
    }
    bool operator()(fault::Message&) const { return false; }  // It has no fixed sides.
    bool operator()(fault::Ring& fault) const { return replace(fault.nodes, 0); }
    bool operator()(fault::Partition& fault) const {
        bool is_changed = false;
        if (sides_.size() != fault.groups.size()) return false;
        for (std::size_t i = 0; i < sides_.size(); ++i) is_changed |= replace(fault.groups[i], i);
        return is_changed;
    }

private:
    bool replace(Target& target) const {
        if (!is_role(target) || sides_.size() != 1 || sides_[0].size() != 1) return false;
        target = sides_[0][0];
        return true;
    }
    bool replace(std::vector<Target>& targets, std::size_t side) const {
        if (sides_[side].empty() || std::ranges::none_of(targets, is_role)) return false;
        targets = sides_[side];
        return true;
    }

    const std::vector<std::vector<std::string>>& sides_;
};

/// Names the targets and the time of one fault. Returns false if they were known.
bool name_targets_of(FaultPlan& fault, const Choices::BegunFault& begun) {
    bool is_changed = std::visit(RoleReplacer(begun.sides), fault.action);
    if (std::holds_alternative<AtEvent>(fault.begins)) {
        fault.begins = AtTime{begun.at};
        is_changed = true;
    }
    return is_changed;
}

/// Returns the fault with `nth` instead of all messages, or all operations of a disk.
std::optional<FaultAction> only_nth(const FaultAction& action, std::uint64_t nth) {
    if (const auto* message = std::get_if<fault::Message>(&action); message && !message->nth) {
        fault::Message one = *message;
        one.nth = nth;
        return one;
    }
    if (const auto* disk = std::get_if<fault::Disk>(&action); disk && !disk->fault.when.only()) {
        fault::Disk one = *disk;
        one.fault.when = sim::FaultTiming::nth(nth);
        return one;
    }
    return std::nullopt;
}

/// Returns the fault without its chance: it affects all operations.
std::optional<FaultAction> always(const FaultAction& action) {
    const auto* disk = std::get_if<fault::Disk>(&action);
    if (!disk || disk->fault.when.only()) return std::nullopt;
    if (disk->fault.when == sim::FaultTiming::always()) return std::nullopt;
    fault::Disk all = *disk;
    all.fault.when = sim::FaultTiming::always();
    return all;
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

std::vector<Plan> single_out(const Plan& plan) {
    constexpr std::uint64_t kNthMost = 3;
    std::vector<Plan> plans;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const auto add = [&](std::optional<FaultAction> action) {
            if (!action) return;
            plans.push_back(plan);
            plans.back().faults[i].action = std::move(*action);
        };
        const FaultPlan& fault = plan.faults[i];
        for (std::uint64_t nth = 1; nth <= kNthMost; ++nth) add(only_nth(fault.action, nth));
        add(always(fault.action));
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
