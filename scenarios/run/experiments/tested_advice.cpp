#include "scenarios/run/experiments/tested_advice.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <numeric>
#include <set>

#include "checkers/verdict.h"
#include "scenarios/plan/topology.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using checkers::Advice;
using checkers::EffectKind;
using checkers::EffectSizes;

/// Groups the advice into changes. A change sets one key wherever the advice names that key.
std::vector<std::vector<Advice>> changes_in(const std::vector<Advice>& advice,
                                            const Scenario& scenario) {
    std::vector<std::vector<Advice>> changes;
    for (Advice each : advice) {
        each.set = set_arguments_for(each, scenario);
        auto* same = sim::find_where(changes, [&](const std::vector<Advice>& change) {
            return change[0].key == each.key && change[0].set.empty() == each.set.empty();
        });
        std::vector<Advice>& change = same ? *same : changes.emplace_back();
        if (sim::find_by(change, each.where, &Advice::where) && each.key != "replicas") continue;
        change.push_back(each);
        // The arguments also change the other clients of the same table, so name them too.
        const std::vector<std::string> clients = format::names_of_clients(scenario);
        const auto changes_table = [](const std::string& argument) {
            return !argument.starts_with("fault.") && !argument.starts_with("security.");
        };
        if (each.set.empty() || !changes_table(each.set[0]) || !sim::contains(clients, each.where))
            continue;
        for (const std::string& name : clients) {
            Advice other = each;
            other.where = name;
            if (each.proposed == each.where) other.proposed = name;
            if (name != each.where && set_arguments_for(other, scenario) == each.set)
                change.push_back(other);
        }
    }
    return changes;
}

/// Returns the first of `problems` that a change has reduced without causing something worse.
std::optional<EffectKind> reduced_problem(const std::vector<EffectKind>& problems,
                                          const EffectSizes& before, const EffectSizes& after) {
    for (const EffectKind problem : problems) {
        // A reader that is stuck gains nothing if it receives the same records sooner.
        const bool concerns_reader =
            problem == EffectKind::kReadOutageMs || problem == EffectKind::kLagMs;
        if (concerns_reader && after[EffectKind::kStuck] > 0 && after[EffectKind::kLagMs] > 0)
            continue;
        const auto is_worse = [&](EffectKind kind) {
            const bool matters = kind <= problem || kind == EffectKind::kViolations ||
                                 (is_duration(kind) && is_duration(problem));
            return matters && is_problem(kind, after) &&
                   is_clearly_smaller(kind, before[kind], after[kind]);
        };
        if (is_clearly_smaller(problem, after[problem], before[problem]) &&
            std::ranges::none_of(checkers::kEffectKinds, is_worse))
            return problem;
    }
    return std::nullopt;
}

/// Advice may change the settings in a fault, such as a quota or the reaction to a poison record.
bool is_same_fault(const FaultPlan& changed, FaultPlan original) {
    const bool has_setting = std::holds_alternative<fault::AlterTopic>(original.action) ||
                             std::holds_alternative<fault::SetQuota>(original.action) ||
                             std::holds_alternative<fault::Poison>(original.action);
    if (has_setting && changed.action.index() == original.action.index())
        original.action = changed.action;
    return changed == original;
}

/// Returns the arguments of --set with which a scenario no longer expects the violations that a fix
/// has removed. Without them, the fix would fail the run.
SetArguments without_removed_violations(const std::vector<checkers::Expectation>& expectations,
                                        const Rerun& fixed) {
    SetArguments set;
    std::vector<std::string> caveats;
    bool has_removed_caveat = false;
    for (std::size_t i = 0; i < std::min(expectations.size(), fixed.statuses.size()); ++i) {
        const checkers::Expectation& each = expectations[i];
        const bool is_kept =
            each.expected == checkers::Status::kHeld || each.expected == fixed.statuses[i];
        if (each.caveat.empty() && !is_kept)
            set.push_back(
                fmt::format("expect.\"{}\"={}", each.property, to_string(fixed.statuses[i])));
        if (!each.caveat.empty() && is_kept) caveats.push_back('"' + each.caveat + '"');
        has_removed_caveat |= !each.caveat.empty() && !is_kept;
    }
    if (has_removed_caveat)
        set.push_back(fmt::format("expect.caveats=[{}]", fmt::join(caveats, ",")));
    return set;
}

class AdviceTester {
public:
    AdviceTester(const Plan& plan, const checkers::Verdict& verdict, const ChangeablePlan& source,
                 Reruns& reruns)
        : plan_(plan),
          source_(source),
          reruns_(reruns),
          expectations_(verdict.expectations),
          before_(checkers::measure_effects(verdict)),
          problems_(checkers::problems_of(verdict)),
          changes_(changes_in(verdict.advice, source.scenario)) {}

    TestedAdvice test() {
        std::vector<Fix> singles;
        for (std::size_t i = 0; i < changes_.size(); ++i) singles.push_back(fix_with({i}));
        std::vector<Fix> fixes = helpful_among(singles);
        std::erase_if(fixes, [&](Fix& each) { return !holds_with_further_seeds(each); });
        if (!problems_.empty() && (fixes.empty() || !is_enough(fixes.front())))
            add_combination(singles, fixes);
        // A partial fix is advised only if no fix makes the run pass.
        const auto fails = [](const Fix& each) { return !each.run.passes; };
        if (!std::ranges::all_of(fixes, fails)) std::erase_if(fixes, fails);

        TestedAdvice result;
        std::set<std::size_t> advised;
        for (const Fix& fix : fixes) {
            if (advised.contains(fix.changes.front())) continue;
            advised.insert(fix.changes.begin(), fix.changes.end());
            append(fix, result.advice);
        }
        for (std::size_t i = 0; i < singles.size(); ++i) {
            const bool is_tried =
                singles[i].plan ? singles[i].run.is_conclusive : tried_.contains(i);
            if (!advised.contains(i))
                append(singles[i], is_tried ? result.rejected : result.advice);
        }
        return result;
    }

private:
    static constexpr std::size_t kFurtherSeeds = 2;
    static constexpr std::size_t kPairedChanges = 4;

    struct Fix {
        std::vector<std::size_t> changes;
        SetArguments set = {};
        std::optional<Plan> plan = std::nullopt;  // Empty if the changes cannot be applied.
        Rerun run = {};
        std::int64_t further_seeds = 0;
    };

    Fix fix_with(std::vector<std::size_t> changes) const {
        Fix fix{std::move(changes)};
        for (const std::size_t change : fix.changes) {
            for (const Advice& advice : changes_[change]) {
                for (const std::string& each : advice.set) {
                    if (!sim::contains(fix.set, each)) fix.set.push_back(each);
                }
            }
        }
        if (fix.set.empty() || problems_.empty()) return fix;
        fix.plan = source_.load(fix.set);
        if (!fix.plan) fix.set.clear();
        // With more nodes, a scenario draws other random faults. Such a run would prove nothing.
        if (fix.plan && !std::ranges::equal(fix.plan->faults, plan_.faults, is_same_fault))
            fix.plan.reset();
        return fix;
    }

    /// A fix is enough if the run passes, and has neither the main problem nor another long outage.
    bool is_enough(const Fix& fix) const {
        const auto remains = [&](EffectKind kind) {
            const EffectKind main = problems_.front();
            return (kind == main || (is_duration(kind) && is_duration(main))) &&
                   is_problem(kind, fix.run.effects);
        };
        return fix.run.passes && std::ranges::none_of(problems_, remains);
    }

    /// Runs the fixes. Returns those that help, with the best one first.
    std::vector<Fix> helpful_among(std::vector<Fix>& fixes) {
        std::vector<Fix*> valid;
        for (Fix& each : fixes) {
            if (each.plan) valid.push_back(&each);
        }
        const auto runs = reruns_.run_each(valid.size(), [&](auto i) { return *valid[i]->plan; });
        std::vector<Fix> helpful;
        for (std::size_t i = 0; i < runs.size(); ++i) {
            if (!runs[i].is_conclusive) continue;
            valid[i]->run = runs[i];
            tried_.insert(valid[i]->changes.begin(), valid[i]->changes.end());
            if (reduced_problem(problems_, before_, runs[i].effects)) helpful.push_back(*valid[i]);
        }
        // Compare in tenths, so that a few milliseconds do not outweigh a further change.
        sim::stable_sort(helpful, {}, [&](const Fix& fix) {
            const EffectSizes& after = fix.run.effects;
            auto rank = sim::collect<std::int64_t>(problems_, [&](EffectKind kind) {
                return is_problem(kind, after) ? 1 + (after[kind] * 20 / before_[kind] + 1) / 2 : 0;
            });
            // Prefer a fix that brings no new problem, if two fixes help equally with the main one.
            const auto is_new = [&](EffectKind kind) {
                return is_problem(kind, after) && !is_problem(kind, before_);
            };
            rank.insert(rank.begin() + 1, std::ranges::any_of(checkers::kEffectKinds, is_new));
            rank.insert(rank.begin(), !fix.run.passes);
            return rank;
        });
        return helpful;
    }

    /// Tries pairs of changes, and all changes together. Puts the best combination first if it is
    /// clearly better than the best single change.
    void add_combination(const std::vector<Fix>& singles, std::vector<Fix>& fixes) {
        std::vector<std::size_t> all(changes_.size());
        std::iota(all.begin(), all.end(), 0);
        std::erase_if(all, [&](std::size_t i) { return changes_[i].front().set.empty(); });
        // A change that is invalid alone may require another one. If it still is invalid, it must
        // not keep the others from being combined.
        if (!fix_with(all).plan)
            std::erase_if(all, [&](std::size_t i) { return !singles[i].plan; });
        std::vector<Fix> combinations;
        for (std::size_t second = 1; second < std::min(all.size(), kPairedChanges); ++second) {
            for (std::size_t first = 0; first < second; ++first)
                combinations.push_back(fix_with({all[first], all[second]}));
        }
        if (all.size() > 2) combinations.push_back(fix_with(all));
        for (Fix& each : helpful_among(combinations)) {
            const EffectSizes& best = fixes.empty() ? before_ : fixes.front().run.effects;
            const bool is_first_to_pass = each.run.passes && !fixes.empty() && !fixes[0].run.passes;
            if (!is_first_to_pass && !reduced_problem(problems_, best, each.run.effects)) continue;
            if (each.changes.size() > 2) drop_useless_changes(each);
            if (!holds_with_further_seeds(each)) continue;
            fixes.insert(fixes.begin(), std::move(each));
            return;
        }
    }

    void drop_useless_changes(Fix& fix) {
        for (const std::size_t change : std::vector(fix.changes)) {
            std::vector<std::size_t> rest = fix.changes;
            std::erase(rest, change);
            std::vector<Fix> smaller{fix_with(rest)};
            if (!helpful_among(smaller).empty() && smaller[0].run.passes >= fix.run.passes &&
                !reduced_problem(problems_, smaller[0].run.effects, fix.run.effects))
                fix = smaller[0];
        }
    }

    /// The first seed keeps the placement of the replicas, and the second one changes it too.
    std::vector<Rerun> run_with_further_seeds(const Plan& plan) {
        return reruns_.run_each(kFurtherSeeds, [&](std::size_t i) {
            Plan other = i == 0 ? reruns_.with_other_timing(plan, 1) : plan;
            other.seed += i;
            return other;
        });
    }

    /// Returns false if the fix has merely shifted the timing. A seed counts only if it has the
    /// problem, with the fix or without it.
    bool holds_with_further_seeds(Fix& fix) {
        const EffectKind problem = *reduced_problem(problems_, before_, fix.run.effects);
        if (unchanged_.empty()) unchanged_ = run_with_further_seeds(plan_);
        const std::vector<Rerun> changed = run_with_further_seeds(*fix.plan);
        std::int64_t without = 0, with = 0;
        for (std::size_t i = 0; i < kFurtherSeeds; ++i) {
            const EffectSizes &before = unchanged_[i].effects, &after = changed[i].effects;
            if (!unchanged_[i].is_conclusive || !changed[i].is_conclusive ||
                (!is_problem(problem, before) && !is_problem(problem, after)))
                continue;
            without += before[problem];
            with += after[problem];
            fix.further_seeds += reduced_problem({problem}, before, after).has_value();
        }
        return with == 0 || (fix.further_seeds > 0 && with < without);
    }

    void append(const Fix& fix, std::vector<Advice>& all) const {
        SetArguments set = fix.set;
        if (fix.run.is_conclusive)
            std::ranges::move(without_removed_violations(expectations_, fix.run),
                              std::back_inserter(set));
        for (const std::size_t change : fix.changes) {
            for (Advice each : changes_[change]) {
                each.set = set;
                each.passes = fix.run.passes;
                each.tested = fix.run.is_conclusive;
                each.before = before_;
                each.after = fix.run.effects;
                each.further_seeds = fix.further_seeds;
                all.push_back(std::move(each));
            }
        }
    }

    const Plan& plan_;
    const ChangeablePlan& source_;
    Reruns& reruns_;
    const std::vector<checkers::Expectation> expectations_;
    const EffectSizes before_;
    const std::vector<EffectKind> problems_;
    const std::vector<std::vector<Advice>> changes_;
    std::set<std::size_t> tried_;   // The changes that were a part of a conclusive run.
    std::vector<Rerun> unchanged_;  // The runs of the original plan with the further seeds.
};

}  // namespace

TestedAdvice test_advice(const Plan& plan, const checkers::Verdict& verdict,
                         const ChangeablePlan& source, Reruns reruns) {
    return AdviceTester(plan, verdict, source, reruns).test();
}

}  // namespace assize::scenarios
